package io.jarnetes.net.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.net.TestServers;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class ReverseProxyTest {
    @AutoClose private final TestServers servers = new TestServers();

    /** Returns the port of a proxy in front of the handler. */
    private int proxyTo(WebServer.Handler handler) throws IOException {
        RemoteServer.Route route = RemoteServer.to("127.0.0.1", servers.serve(handler));
        return servers.serve((request, response) -> {
            try (RemoteServer server = new RemoteServer("there", "there", route, null)) {
                ReverseProxy.forward(
                        server,
                        request,
                        List.of(Map.entry("Own", "1")),
                        Duration.ZERO,
                        ReverseProxy.Redirects.REJECT,
                        response);
            } catch (IOException e) {
                response.sendText(502, "text/plain", e.toString());
            }
        });
    }

    private static void echo(WebRequest request, ResponseWriter response) throws IOException {
        Pipe pipe = Pipe.open();
        try (InputStream in = Channels.newInputStream(pipe.source());
                OutputStream out = Channels.newOutputStream(pipe.sink())) {
            response.tunnel(List.of(Map.entry("Upgrade", request.header("Upgrade"))), in, out);
        }
    }

    @Test
    void forwardsOnlyWhatIsMeantForTheOtherServer() throws IOException {
        int port =
                proxyTo((request, response) ->
                        response.sendText(
                                201,
                                "text/plain",
                                request.target()
                                        + request.headers()
                                        + new String(request.body(), UTF_8)));
        String request =
                "PUT /a?b HTTP/1.1~Host: here~Authorization: secret~Connection: close, hop, own~"
                        + "Hop: 1~Kept: 1~Content-Length: 2~~hi";
        assertThat(TestServers.ask(port, request))
                .startsWith("HTTP/1.1 201")
                .endsWithIgnoringCase("/a?b[Host=there, Kept=1, Own=1, Content-Length=2]hi");
    }

    @Test
    void anUpgradedConnectionCarriesBytesBothWaysUntilTheClientLeaves() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        int port =
                proxyTo((request, response) -> {
                    response.onClose(closed::countDown);
                    echo(request, response);
                });
        byte[] sent = new byte[4 << 20];
        new Random(1).nextBytes(sent);
        try (ExecutorService reader = Executors.newSingleThreadExecutor();
                Socket client =
                        TestServers.send(
                                port,
                                "POST /exec HTTP/1.1~Connection: Upgrade~Upgrade: SPDY/3.1~~")) {
            assertThat(TestServers.readUntil(client, "\r\n\r\n"))
                    .startsWith("HTTP/1.1 101")
                    .contains("Upgrade: SPDY/3.1");
            Future<byte[]> received =
                    reader.submit(() -> client.getInputStream().readNBytes(sent.length));
            client.getOutputStream().write(sent);
            assertThat(Arrays.mismatch(received.get(), sent)).isEqualTo(-1);
        }
        closed.await();
    }

    @Test
    void theLastBytesOfAnUpgradedConnectionArrive() throws IOException {
        int size = 16 << 20;
        int port =
                proxyTo((request, response) ->
                        response.tunnel(
                                List.of(),
                                new ByteArrayInputStream(new byte[size]),
                                OutputStream.nullOutputStream()));
        try (Socket client =
                TestServers.send(port, "GET / HTTP/1.1~Connection: Upgrade~Upgrade: x~~")) {
            TestServers.readUntil(client, "\r\n\r\n");
            assertThat(client.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .isEqualTo(size);
        }
    }

    @Test
    void refusesAnUpgradeThatNobodyAskedFor() throws IOException {
        assertThat(TestServers.ask(proxyTo(ReverseProxyTest::echo), "GET / HTTP/1.0~~"))
                .startsWith("HTTP/1.1 502");
    }

    private static void begin(WebRequest request, ResponseWriter response) {
        response.start(200, List.of());
        response.write("first".getBytes(UTF_8));
        response.flush();
    }

    @Test
    void aSilentStreamEndsWithItsClient() throws Exception {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        int port =
                proxyTo((request, response) -> {
                    response.onClose(() -> closed.complete(true));
                    begin(request, response);
                    closed.join();
                });
        try (Socket client = TestServers.send(port, "GET /logs HTTP/1.1~~")) {
            TestServers.readUntil(client, "first");
        }
        assertThat(closed.get()).isTrue();
    }

    @Test
    void aResponseThatIsCutOffGetsNoLastChunk() throws IOException {
        assertThat(TestServers.ask(proxyTo(ReverseProxyTest::begin), "GET / HTTP/1.1~~"))
                .endsWith("first\r\n");
    }

    @Test
    void redirectsAndPermissionsForWebPagesAreNotPassedOn() throws IOException {
        int port =
                proxyTo((request, response) -> {
                    response.start(
                            Integer.parseInt(request.path().substring(1)),
                            List.of(
                                    Map.entry("Location", "/x"),
                                    Map.entry("Access-Control-Allow-Origin", "*")));
                    response.end();
                });
        assertThat(TestServers.ask(port, "GET /307 HTTP/1.1~Connection: close~~"))
                .startsWith("HTTP/1.1 502")
                .doesNotContain("Location")
                .endsWith("which is not permitted");
        assertThat(TestServers.ask(port, "GET /201 HTTP/1.1~Connection: close~~"))
                .contains("Location: /x")
                .doesNotContain("Access-Control");
    }

    @Test
    void anUpgradeMustSwitchOrFail() throws IOException {
        int port = proxyTo((request, response) -> response.sendText(200, "text/plain", "plain"));
        assertThat(TestServers.ask(port, "GET / HTTP/1.1~Connection: Upgrade, close~Upgrade: x~~"))
                .endsWith("invalid upgrade response: status code 200");
    }
}
