package io.jarnetes.net.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.net.TestServers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
class WebServerTest {
    @AutoClose private final TestServers servers = new TestServers();

    private static void echo(WebRequest request, ResponseWriter response) {
        response.sendText(
                200, "text/plain", request.path() + "=" + new String(request.body(), UTF_8));
    }

    @Test
    void answersTheRequestsOfAConnectionInOrder() throws IOException {
        String requests =
                "PUT /a%20b?c HTTP/1.1~Content-Length: 2~~hi"
                        + "HEAD /head HTTP/1.1~~"
                        + "GET /last HTTP/1.1~Connection: close~~";
        assertThat(TestServers.ask(servers.serve(WebServerTest::echo), requests))
                .containsSubsequence("200 OK", "/a b=hi", "200 OK", "200 OK", "/last=")
                .doesNotContain("/head");
    }

    @ParameterizedTest
    @CsvSource({
        "nonsense~~, 400",
        "GET /%zz HTTP/1.1~~, 400",
        "GET / HTTP/1.1~a(b: c~~, 400",
        "PUT / HTTP/1.1~Connection: close~Content-Length: 2000000~~, 413",
        "GET / HTTP/1.0~~, 200"
    })
    void closesTheConnectionAfter(String request, int status) throws IOException {
        assertThat(TestServers.ask(servers.serve(WebServerTest::echo), request))
                .startsWith("HTTP/1.1 " + status);
    }

    @Test
    void anEndlessResponseEndsWithItsClient() throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        int port =
                servers.serve((request, response) -> {
                    response.start(200, List.of());
                    try {
                        while (true) {
                            response.write(new byte[1 << 16]);
                        }
                    } catch (ResponseClosedException e) {
                        ended.countDown();
                    }
                });
        try (Socket client = TestServers.send(port, "GET / HTTP/1.1~~")) {
            client.getInputStream().skipNBytes(1 << 22);
        }
        ended.await();
    }

    @Test
    void reportsATakenPort() throws IOException {
        InetSocketAddress taken =
                new InetSocketAddress("127.0.0.1", servers.serve(WebServerTest::echo));
        assertThatThrownBy(() ->
                        new WebServer(
                                taken, () -> null, Runnable::run, WebServerTest::echo, Log.none()))
                .hasMessage("bind: address already in use");
    }
}
