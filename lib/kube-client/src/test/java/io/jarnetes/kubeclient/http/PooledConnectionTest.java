package io.jarnetes.kubeclient.http;

import static io.netty.handler.timeout.IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT;
import static io.netty.handler.timeout.IdleStateEvent.READER_IDLE_STATE_EVENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PooledConnectionTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void receive(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text.replace("~", "\r\n"), UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"'', '', true", "'', HTTP/1.1 4, false", "HTTP/1.1 408 Timeout~~, '', false"})
    void unaskedBytesEndAConnection(String along, String later, boolean usable) {
        PooledConnection connection = new PooledConnection.Http1(channel);
        CompletableFuture<ClientResponse> response = new CompletableFuture<>();
        ClientRequest get = new ClientRequest("GET", "/", List.of(), null);
        connection.start(
                get.message("h"),
                new ClientExchange.Whole(response, new Semaphore(0)),
                _ -> {},
                () -> {});
        receive("HTTP/1.1 200 OK~Content-Length: 0~~" + along);
        if (!later.isEmpty()) {
            receive(later);
        }
        assertThat(response.resultNow().code()).isEqualTo(200);
        assertThat(connection.hasRoom()).isEqualTo(usable);
    }

    /** Returns whether the client has sent anything. */
    private boolean silence(IdleStateEvent event) {
        channel.runPendingTasks();
        channel.releaseOutbound();
        channel.pipeline().fireUserEventTriggered(event);
        channel.runPendingTasks();
        return channel.releaseOutbound();
    }

    @Test
    void aSilentServerIsPingedAndThenGivenUp() {
        PooledConnection.Http2.begin(channel, _ -> {});
        for (int answeredPings = 0; answeredPings < 2; answeredPings++) {
            assertThat(silence(FIRST_READER_IDLE_STATE_EVENT)).isFalse();
            assertThat(silence(READER_IDLE_STATE_EVENT)).isTrue();
            assertThat(channel.isActive()).isTrue();
        }
        silence(READER_IDLE_STATE_EVENT);
        assertThat(channel.isActive()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"65536, 0, true", "70000, 70000, true", "70000, 69999, false"})
    void aLargeResponseNeedsRoomUntilItHasEnded(int bytes, int roomBytes, boolean fits) {
        Semaphore room = new Semaphore(roomBytes);
        CompletableFuture<ClientResponse> response = new CompletableFuture<>();
        ClientRequest get = new ClientRequest("GET", "/", List.of(), null);
        new PooledConnection.Http1(channel)
                .start(
                        get.message("h"),
                        new ClientExchange.Whole(response, room),
                        _ -> {},
                        () -> {});
        receive("HTTP/1.1 200 OK~Content-Length: " + bytes + "~~" + "x".repeat(bytes));
        assertThat(response).isDone();
        assertThat(response.isCompletedExceptionally()).isEqualTo(!fits);
        assertThat(channel.isOpen()).isEqualTo(fits);
        assertThat(room.availablePermits()).isEqualTo(roomBytes);
    }
}
