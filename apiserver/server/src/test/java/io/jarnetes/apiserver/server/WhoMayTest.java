package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Tests a whole server that asks an authorization webhook before RBAC. */
@Timeout(60)
class WhoMayTest {

    @TempDir Path dir;

    private static void write(Path file, Path kubeconfig, String condition) throws IOException {
        Files.writeString(
                file,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthorizationConfiguration
                authorizers:
                - type: Webhook
                  name: hook
                  webhook:
                    timeout: 3s
                    authorizedTTL: 1ms
                    unauthorizedTTL: 1ms
                    subjectAccessReviewVersion: v1
                    matchConditionSubjectAccessReviewVersion: v1
                    failurePolicy: Deny
                    connectionInfo: {type: KubeConfigFile, kubeConfigFile: %s}
                    matchConditions: [{expression: "request.user == '%s'"}]
                - {type: RBAC, name: rbac}
                """
                        .formatted(kubeconfig, condition));
    }

    @Test
    void aWebhookCanComeBeforeRbac() throws Exception {
        try (LoopbackServer hook =
                new LoopbackServer(
                        question -> new Answer(200, "{\"status\":{\"allowed\":true}}"))) {
            Path file = dir.resolve("authorization.yaml");
            Path kubeconfig = hook.kubeconfig(dir.resolve("hook"));
            write(file, kubeconfig, "bob");
            try (ServedApi api = new ServedApi(dir, "--authorization-config=" + file);
                    ServedClient client = new ServedClient(api.url())) {
                Eventually.until("ready", () -> status(client, "admin", "/readyz") == 200);
                assertThat(status(client, "bob", "/api/v1/secrets")).isEqualTo(200);
                assertThat(status(client, "eve", "/api/v1/secrets")).isEqualTo(403);
                write(file, kubeconfig, "eve");
                Eventually.until("reloaded", () -> status(client, "eve", "/api/v1/secrets") == 200);
                assertThat(status(client, "bob", "/api/v1/secrets")).isEqualTo(403);
            }
        }
    }

    private static int status(ServedClient client, String token, String path)
            throws IOException, InterruptedException {
        return client.call("GET", path, Map.of("Authorization", "Bearer " + token), "").status();
    }
}
