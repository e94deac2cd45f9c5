package io.jarnetes.kubeclient.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.TestCertificate;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client certificates at a component's port. Each certificate here is its own CA. */
class DelegatedAuthTest {

    private final Tls.Identity reader = TestCertificate.client("CN=reader,O=watchers");
    private final Tls.Identity eve = TestCertificate.client("CN=eve");
    private final Tls.Identity admin = TestCertificate.client("CN=admin,O=system:masters");
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final WebServer server;
    private final ApiClient api;
    private volatile String published = "";
    private volatile boolean down;

    @TempDir Path dir;

    DelegatedAuthTest() throws IOException {
        InetSocketAddress here = new InetSocketAddress("127.0.0.1", 0);
        server =
                new WebServer(
                        here, () -> null, Thread::startVirtualThread, this::answer, Log.none());
        String url = "http://127.0.0.1:" + server.port();
        api = ApiClient.connect(new KubeConfig(url, null, null, null, null, false), "test");
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    /** An API server that allows the group watchers everything, and knows the token "good". */
    private void answer(WebRequest request, ResponseWriter response) {
        String body = new String(request.body(), StandardCharsets.UTF_8);
        asked.add(request.path() + body);
        Object status =
                Json.of(
                        "allowed", body.contains("watchers"),
                        "authenticated", body.contains("good"),
                        "user", Json.of("username", "bearer", "groups", List.of("watchers")));
        Object data = Json.of("client-ca-file", published);
        response.sendText(
                down ? 503 : 200,
                "application/json",
                Json.of("status", status, "data", data).toString());
    }

    private static String pem(Tls.Identity who) throws GeneralSecurityException {
        return Pem.text("CERTIFICATE", who.chain().getFirst().getEncoded());
    }

    private ServingEndpoint start(@Nullable Path clientCa, boolean lookUp) throws IOException {
        Duration none = Duration.ZERO;
        Delegation delegation =
                new Delegation(null, null, clientCa, lookUp, List.of("/healthz"), none, none, none);
        return ServingEndpoint.start(
                new ServingConfig("127.0.0.1", 0, null, null, Tls.Protocol.DEFAULT, delegation),
                TestCertificate::entry,
                api,
                () -> true,
                new Metrics(),
                Log.none());
    }

    private static String get(
            ServingEndpoint endpoint, Tls.Identity who, @Nullable String token, String path)
            throws Exception {
        String url = "https://127.0.0.1:" + endpoint.port();
        String key = Pem.text("PRIVATE KEY", who.key().getEncoded());
        try (ApiClient client =
                ApiClient.connect(new KubeConfig(url, null, pem(who), key, token, true), "test")) {
            return "200 " + client.text(path);
        } catch (ApiException e) {
            return e.code() + " " + e.getMessage();
        }
    }

    private static String metrics(ServingEndpoint endpoint, Tls.Identity who) throws Exception {
        return get(endpoint, who, null, "/metrics");
    }

    @Test
    void onlyCertificatesOfTheFilesAuthorityNameAUser() throws Exception {
        Path file = Files.writeString(dir.resolve("ca.crt"), pem(reader) + pem(eve));
        published = pem(admin);
        try (ServingEndpoint endpoint = start(file, true)) {
            assertThat(metrics(endpoint, reader))
                    .startsWith("200")
                    .contains("git_version=\"v1.37.3\"");
            assertThat(asked)
                    .singleElement()
                    .asString()
                    .contains(
                            "\"user\":\"reader\"",
                            "[\"watchers\",\"system:authenticated\"]",
                            "X509SHA256=");
            assertThat(metrics(endpoint, eve))
                    .startsWith("403")
                    .contains("User \"eve\" cannot get");
            assertThat(get(endpoint, eve, null, "/healthz")).isEqualTo("200 ok");
            assertThat(metrics(endpoint, admin)).startsWith("401");
            assertThat(get(endpoint, admin, null, "/healthz")).startsWith("401");
            assertThat(get(endpoint, admin, "good", "/metrics")).startsWith("200");

            Files.writeString(file, pem(admin));
            Eventually.until("the new file", () -> metrics(endpoint, admin).startsWith("200"));
            assertThat(metrics(endpoint, reader)).startsWith("401");
        }
    }

    @Test
    void thePublishedAuthoritiesAreFollowedAndOutlastTheApiServer() throws Exception {
        published = pem(reader);
        try (ServingEndpoint endpoint = start(null, true)) {
            assertThat(asked).isEmpty();
            Eventually.until("the first CA", () -> metrics(endpoint, reader).startsWith("200"));
            assertThat(metrics(endpoint, admin)).startsWith("401");
            published = pem(admin);
            Eventually.until("the new CA", () -> metrics(endpoint, admin).startsWith("200"));
            assertThat(metrics(endpoint, reader)).startsWith("401");

            down = true;
            asked.clear();
            Eventually.until(
                    "a failed lookup",
                    () -> metrics(endpoint, admin).startsWith("200") && !asked.isEmpty());
            assertThat(asked)
                    .allMatch(path -> path.endsWith("/extension-apiserver-authentication"));
        }
    }

    @Test
    void withoutAuthoritiesACertificateCountsAsNoCredentials() throws Exception {
        published = pem(admin);
        try (ServingEndpoint endpoint = start(null, false)) {
            assertThat(metrics(endpoint, admin)).startsWith("403").contains("system:anonymous");
        }
    }

    @Test
    void aMissingFileEndsTheStart() {
        assertThatThrownBy(() -> start(dir.resolve("none"), true))
                .hasMessageStartingWith("unable to load client CA provider: ");
    }
}
