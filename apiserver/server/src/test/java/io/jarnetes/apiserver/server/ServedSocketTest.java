package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.tls.AnyCertificate;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exact bytes of responses, which are compared with upstream's. */
@Timeout(60)
class ServedSocketTest {

    @TempDir Path dir;
    private ServedApi api;

    @BeforeEach
    void start() throws Exception {
        api = new ServedApi(dir);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private String say(Socket socket, String text) throws IOException {
        try (socket) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Socket plain() throws IOException {
        return new Socket("127.0.0.1", api.url().getPort());
    }

    private Socket tls() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AnyCertificate()}, new SecureRandom());
        return context.getSocketFactory().createSocket("127.0.0.1", api.url().getPort());
    }

    @Test
    void plainHttpGetsAnExplanation() throws Exception {
        assertThat(say(plain(), "GET /api HTTP/1.1\r\nHost: x\r\n\r\n"))
                .isEqualTo(
                        "HTTP/1.0 400 Bad Request\r\n\r\n"
                                + "Client sent an HTTP request to an HTTPS server.\n");
    }

    @Test
    void permittedPlainHttpIsAuthorizedLikeTls(@TempDir Path other) throws Exception {
        api.close();
        api = new ServedApi(other, "--permit-plain-loopback");
        String get = "GET /api/v1/secrets HTTP/1.1\r\nHost: x\r\nConnection: close\r\n";
        String admin = get + "Authorization: Bearer admin\r\n\r\n";
        assertThat(say(plain(), admin)).startsWith("HTTP/1.1 200 ").contains("SecretList");
        assertThat(say(tls(), admin)).startsWith("HTTP/1.1 200 ").contains("SecretList");
        assertThat(say(plain(), get + "Authorization: Bearer wrong\r\n\r\n"))
                .startsWith("HTTP/1.1 401 ");
        assertThat(say(plain(), get + "\r\n")).startsWith("HTTP/1.1 403 ");
    }

    @Test
    void malformedRequestsGetGosErrors() throws Exception {
        String tooLong = "GET / HTTP/1.1\r\nHost: x\r\nX-Long: " + "x".repeat(1_100_000);
        assertThat(say(tls(), tooLong + "\r\n\r\n"))
                .startsWith("HTTP/1.1 431 Request Header Fields Too Large\r\n")
                .containsIgnoringCase("\r\nContent-Type: text/plain; charset=utf-8\r\n")
                .endsWith("\r\n\r\n431 Request Header Fields Too Large");
        assertThat(say(tls(), "GET / HTTP/1.1\r\nno header\r\n\r\n"))
                .startsWith("HTTP/1.1 400 Bad Request\r\n")
                .endsWith("\r\n\r\n400 Bad Request");
    }

    @Test
    void headerNamesAreCapitalizedAsInGo() throws Exception {
        String get = "GET /healthz/ping HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        List<String> names =
                say(tls(), get)
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .map(line -> line.split(":")[0])
                        .toList();
        assertThat(names)
                .contains(
                        "HTTP/1.1 403 Forbidden",
                        "Audit-Id",
                        "Cache-Control",
                        "Connection",
                        "Content-Length",
                        "Content-Type",
                        "Date",
                        "X-Content-Type-Options");
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        awaitPolicy();
        String first = "GET /version HTTP/1.1\r\nHost: x\r\n\r\n";
        String second = "GET /livez HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        String said = say(tls(), first + second);
        assertThat(said.split("HTTP/1.1 200 OK", -1)).hasSize(3);
        assertThat(said.indexOf("\"major\"")).isLessThan(said.indexOf("\r\nok")).isPositive();
    }

    @Test
    void readsAChunkedBody() throws Exception {
        awaitPolicy();
        String head =
                "POST /api/v1/namespaces/default/configmaps?dryRun=All HTTP/1.1\r\nHost: x\r\n"
                        + "Authorization: Bearer admin\r\nContent-Type: application/json\r\n"
                        + "Transfer-Encoding: chunked\r\nConnection: close\r\n\r\n";
        String body = "1b\r\n{\"metadata\":{\"name\":\"chu\"}}\r\n0\r\n\r\n";
        assertThat(say(tls(), head + body)).startsWith("HTTP/1.1 201 Created\r\n");
    }

    /** Waits for the roles, without which anonymous clients can't see the version. */
    private void awaitPolicy() {
        try (ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready",
                    () ->
                            client.call(
                                                            "GET",
                                                            "/readyz",
                                                            Map.of("Authorization", "Bearer admin"),
                                                            "")
                                                    .status()
                                            == 200
                                    && client.call("GET", "/version", Map.of(), "").status() == 200
                                    && client.call(
                                                            "GET",
                                                            "/api/v1/namespaces/default",
                                                            Map.of("Authorization", "Bearer admin"),
                                                            "")
                                                    .status()
                                            == 200);
        }
    }
}
