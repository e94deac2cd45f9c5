package io.jarnetes.etcd.server.http;

import static io.jarnetes.etcd.server.http.EmbeddedSite.frame;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.gateway.Dialect;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** HTTP/1 and WebSockets, byte by byte. */
class HttpChannelTest {
    private static final String GET = "GET /a HTTP/1.1\r\n\r\n";

    private final EmbeddedSite site = new EmbeddedSite(Dialect.V2);

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void pipelinedRequestsWaitUntilTheClientReads() {
        site.stopReading();
        site.send(GET.repeat(50));
        assertThat(site.handled).isOne();
        assertThat(site.channel.config().isAutoRead()).isFalse();
        assertThat(site.read().split("200 OK", -1)).hasSize(51);
        site.send(GET);
        assertThat(site.channel.config().isAutoRead()).isTrue();
        assertThat(site.budget.usedBytes()).isZero();
    }

    @Test
    void aHalfClosedClientGetsItsResponses() {
        site.stopReading();
        site.send(GET + GET);
        site.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(site.read().split("200 OK", -1)).hasSize(3);
        assertThat(site.channel.isOpen()).isFalse();
    }

    @Test
    void http10HasNoChunks() {
        assertThat(site.send("GET /a HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"))
                .contains("connection: keep-alive");
        assertThat(site.send("POST /v3/watch HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}"))
                .startsWith("HTTP/1.0 200")
                .endsWith("\r\n\r\n{\"result\":{}}\n");
        assertThat(site.channel.isOpen()).isFalse();
    }

    @Test
    void anInvalidEscapeIsRefusedOnlyInThePath() {
        assertThat(site.send("GET http://a/b?c=%zz&d=1 HTTP/1.1\r\n\r\n")).endsWith("\n/b{d=[1]}");
        assertThat(site.send(GET + "GET /%zz HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .endsWith("400 Bad Request");
    }

    @Test
    void headersMayTakeFiveMinutes() {
        site.send("GET /a HTTP/1.1\r\n");
        site.channel.advanceTimeBy(299, TimeUnit.SECONDS);
        site.send("a: b\r\n");
        assertThat(site.channel.isOpen()).isTrue();
        site.channel.advanceTimeBy(1, TimeUnit.SECONDS);
        site.channel.runPendingTasks();
        assertThat(site.channel.isOpen()).isFalse();
    }

    @Test
    void aWebSocketThatDoesNotReadIsNotRead() {
        site.send(EmbeddedSite.UPGRADE);
        for (String frames : List.of(frame(0x89, "result"), frame(0x01, "{") + frame(0x80, "}"))) {
            site.stopReading();
            site.send(frames.repeat(2000));
            assertThat(site.channel.config().isAutoRead()).isFalse();
            assertThat(site.read().split("result", -1)).hasSize(2001);
            assertThat(site.channel.config().isAutoRead()).isTrue();
        }
    }

    @Test
    void theGatewayOf35HasItsOwnErrors() {
        try (EmbeddedSite old = new EmbeddedSite(Dialect.V1)) {
            String rest = " HTTP/1.1\r\nAuthorization: x\r\n\r\n";
            assertThat(old.send("POST /v3/kv/put" + rest))
                    .endsWith("{\"error\":\"no\",\"message\":\"no\",\"code\":16}");
            assertThat(old.send("POST /v3/watch" + rest))
                    .contains(
                            "{\"error\":{\"grpc_code\":16,\"http_code\":401,\"message\":\"no\","
                                    + "\"http_status\":\"Unauthorized\"}}");
            assertThat(old.send("GET /v3/kv/put" + rest))
                    .startsWith("HTTP/1.1 405")
                    .endsWith("\nMethod Not Allowed\n");
            assertThat(old.send("POST /v3/none" + rest))
                    .startsWith("HTTP/1.1 404")
                    .endsWith("\nNot Found\n");
        }
    }
}
