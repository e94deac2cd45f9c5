package io.jarnetes.net.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.TestServers;
import io.jarnetes.net.Urls;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.tests.support.OpenSsl;
import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
class WebhookClientTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir private static Path dir;

    @AutoClose private final TestServers servers = new TestServers();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<Duration> pauses = new ArrayList<>();
    private final Metrics metrics = new Metrics();

    @BeforeAll
    static void createCertificate() throws Exception {
        OpenSsl.certificate(
                dir,
                "s",
                "EC -pkeyopt ec_paramgen_curve:P-256",
                "s",
                3,
                "subjectAltName=IP:127.0.0.1");
    }

    /** Gives this answer to the first requests, and 200 to the rest. */
    private WebServer.Handler answering(int times, int status, String header, String value) {
        return (request, response) -> {
            asked.add(
                    String.join(
                            "|",
                            request.method(),
                            request.target(),
                            request.header("Authorization"),
                            request.header("Content-Type"),
                            new String(request.body(), UTF_8)));
            response.start(asked.size() > times ? 200 : status, List.of(Map.entry(header, value)));
            response.end();
        };
    }

    private String https(ClientAuth auth, WebServer.Handler handler) throws IOException {
        Tls.Identity identity = Tls.Identity.read(dir.resolve("s.crt"), dir.resolve("s.key"));
        return "https://127.0.0.1:"
                + servers.serve(Tls.server(identity, identity.chain(), auth), handler);
    }

    private String http(WebServer.Handler handler) throws IOException {
        return "http://127.0.0.1:" + servers.serve(handler);
    }

    private int post(String origin) throws IOException {
        String pem = Files.readString(dir.resolve("s.crt"));
        KubeConfig config =
                new KubeConfig(
                        origin, pem, pem, Files.readString(dir.resolve("s.key")), "t", false);
        URI url = URI.create(origin + "/a");
        try (WebhookClient client =
                new WebhookClient(
                        url,
                        config.credentials(),
                        (at, tls) ->
                                RemoteServer.following(
                                        Urls.authority(at),
                                        Urls.host(at),
                                        RemoteServer.to(at),
                                        tls),
                        new RestClientMetrics(metrics, "h"),
                        pauses::add)) {
            return client.post(url, Map.of(), "{}".getBytes(UTF_8), BodyLimit.of(100), LIMIT)
                    .status();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "301, 200, GET|/b|Bearer t||",
        "302, 200, GET|/b|Bearer t||",
        "303, 200, GET|/b|Bearer t||",
        "307, 200, POST|/b|Bearer t|application/json|{}",
        "308, 200, POST|/b|Bearer t|application/json|{}",
        "300, 300, POST|/a|Bearer t|application/json|{}",
    })
    void followsRedirects(int status, int result, String last) throws IOException {
        assertThat(post(https(ClientAuth.REQUIRE, answering(1, status, "Location", "b"))))
                .isEqualTo(result);
        assertThat(asked.getLast()).isEqualTo(last);
    }

    @Test
    void sendsAtMostTenRequests() {
        assertThatThrownBy(() -> post(http(answering(10, 307, "Location", "/b"))))
                .hasMessage("Post \"/b\": stopped after 10 redirects");
        assertThat(asked).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anotherServerGetsNoToken(boolean secure) throws IOException {
        WebServer.Handler handler = answering(0, 200, "A", "b");
        String other = secure ? https(ClientAuth.NONE, handler) : http(handler);
        assertThat(post(https(ClientAuth.REQUIRE, answering(1, 307, "Location", other))))
                .isEqualTo(200);
        assertThat(asked.getLast()).isEqualTo("POST|/||application/json|{}");
    }

    @Test
    void anotherServerGetsNoClientCertificate() throws IOException {
        String other = https(ClientAuth.REQUIRE, answering(0, 200, "A", "b"));
        assertThatThrownBy(
                        () -> post(https(ClientAuth.REQUIRE, answering(1, 307, "Location", other))))
                .hasMessageStartingWith("Post \"" + other);
        assertThat(asked).hasSize(1);
    }

    @Test
    void aRedirectFromHttpToHttpsIsVerified() throws IOException {
        String other = https(ClientAuth.NONE, answering(0, 200, "A", "b"));
        assertThatThrownBy(() -> post(http(answering(1, 307, "Location", other))))
                .hasMessageContaining("unknown authority");
    }

    @ParameterizedTest
    @CsvSource({
        "429, 2, 1, 200, 1",
        "500, 2, 10, 200, 10",
        "503, 2, 11, 503, 10",
        "403, 2, 1, 403, 0",
        "429, '', 1, 429, 0",
        "429, 'Wed, 21 Oct 2015 07:28:00 GMT', 1, 429, 0",
    })
    void obeysRetryAfter(int status, String after, int times, int result, int repeats)
            throws IOException {
        assertThat(post(http(answering(times, status, "Retry-After", after)))).isEqualTo(result);
        assertThat(pauses).hasSize(repeats).allMatch(Duration.ofSeconds(2)::equals);
        assertThat(asked).hasSize(repeats + 1);
        assertThat(metrics.text())
                .containsPattern("total.code=." + status + ".*POST.. " + times + "\n");
    }

    @Test
    void aPauseEndsWithTheTimeLimit() {
        assertThatThrownBy(() -> post(http(answering(1, 429, "Retry-After", "99999999999"))))
                .hasMessageEndingWith("/a\": context deadline exceeded");
        assertThat(pauses).hasSize(1).allMatch(pause -> pause.compareTo(LIMIT) <= 0);
    }
}
