package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.authentication.jwt.TestIssuer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a whole server that trusts an issuer of its configuration, and an authentication webhook.
 */
@Timeout(60)
class WhoAsksTest {

    private static final String REVIEW = "/apis/authentication.k8s.io/v1/selfsubjectreviews";

    @TempDir Path dir;

    private static Path write(Path file, TestIssuer issuer, String prefix) throws IOException {
        return Files.writeString(
                file,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: {enabled: true, conditions: [{path: /livez}]}
                jwt:
                - issuer:
                    url: %s
                    audiences: [kube]
                    certificateAuthority: |
                      %s
                  claimMappings: {username: {claim: sub, prefix: "%s"}}
                """
                        .formatted(
                                issuer.url(),
                                issuer.certificate().strip().replace("\n", "\n      "),
                                prefix));
    }

    private static String whoAmI(ServedClient client, String token)
            throws IOException, InterruptedException {
        ServedClient.Reply reply =
                client.call(
                        "POST",
                        REVIEW,
                        Map.of(
                                "Authorization",
                                "Bearer " + token,
                                "Content-Type",
                                "application/json"),
                        "{}");
        return reply.status() == 201
                ? reply.body().replaceAll("(?s).*\"userInfo\":(\\{.*})}}\\s*", "$1")
                : String.valueOf(reply.status());
    }

    @Test
    void reloadsIssuersAndTheAnonymousPaths() throws Exception {
        try (TestIssuer issuer = new TestIssuer()) {
            Path file = write(dir.resolve("authentication.yaml"), issuer, "one:");
            try (ServedApi api = new ServedApi(dir, "--authentication-config=" + file);
                    ServedClient client = new ServedClient(api.url())) {
                Eventually.until("ready", () -> !whoAmI(client, "bob").equals("403"));
                String token = issuer.token("\"aud\":\"kube\",\"exp\":9999999999,\"sub\":\"ann\"");
                assertThat(whoAmI(client, token))
                        .isEqualTo(
                                "{\"username\":\"one:ann\",\"groups\":[\"system:authenticated\"]}");
                write(file, issuer, "two:");
                Eventually.until("reloaded", () -> whoAmI(client, token).contains("two:ann"));
                Files.writeString(file, "nonsense");
                assertThat(client.call("GET", "/livez", Map.of(), "").status()).isEqualTo(200);
                assertThat(client.call("GET", "/version", Map.of(), "").status()).isEqualTo(401);
                assertThat(whoAmI(client, token)).contains("two:ann");
            }
        }
    }

    @Test
    void aWebhookAuthenticatesTokensAndIsCached() throws Exception {
        String user = "{\"username\":\"ann\",\"uid\":\"7\",\"groups\":[\"g\"]}";
        try (LoopbackServer hook =
                new LoopbackServer(question -> {
                    boolean known = question.body().contains("\"token\":\"t1\"");
                    return new Answer(
                            200,
                            "{\"status\":{\"authenticated\":" + known + ",\"user\":" + user + "}}");
                })) {
            Path file = hook.kubeconfig(dir.resolve("hook"));
            try (ServedApi api =
                            new ServedApi(
                                    dir, "--authentication-token-webhook-config-file=" + file);
                    ServedClient client = new ServedClient(api.url())) {
                Eventually.until("ready", () -> !whoAmI(client, "bob").equals("403"));
                assertThat(hook.asked()).isEmpty();
                for (int i = 0; i < 2; i++) {
                    assertThat(whoAmI(client, "t1"))
                            .isEqualTo(user.replace("\"g\"", "\"g\",\"system:authenticated\""));
                    assertThat(whoAmI(client, "t2")).isEqualTo("401");
                }
                assertThat(hook.asked()).hasSize(2);
                assertThat(hook.asked().getFirst().authorization()).isEqualTo("Bearer secret");
                assertThat(hook.asked().getFirst().body())
                        .isEqualTo(
                                "{\"kind\":\"TokenReview\",\"apiVersion\":\"authentication.k8s.io/v1beta1\",\"metadata\":{\"creationTimestamp\":null},\"spec\":{\"token\":\"t1\",\"audiences\":[\"https://kubernetes.default.svc.cluster.local\"]},\"status\":{\"user\":{}}}");
            }
        }
    }
}
