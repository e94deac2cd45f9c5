package io.jarnetes.net.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientConnectionTest {
    private static final int MIB = 1 << 20;

    private final ConnectionBudget budget = new ConnectionBudget(100L * MIB);
    private final EmbeddedChannel channel = new EmbeddedChannel();

    private Channel open(int mebibytes, boolean authenticated) {
        Channel opened = new EmbeddedChannel();
        ClientConnection connection = new ClientConnection(opened, budget);
        if (authenticated) {
            connection.markAuthenticated();
        }
        connection.charge((long) mebibytes * MIB);
        return opened;
    }

    @Test
    void theOldestStrangerGoesFirst() {
        assertThat(List.of(open(60, true), open(15, false), open(20, false), open(10, false)))
                .map(Channel::isOpen)
                .containsExactly(true, false, true, true);
    }

    @Test
    void aKnownClientCantKeepNewOnesOut() {
        assertThat(List.of(open(9, true), open(90, true), open(2, false)))
                .map(Channel::isOpen)
                .containsExactly(true, false, true);
    }

    @Test
    void aClosedConnectionFreesItsShare() {
        open(90, true).close();
        assertThat(open(95, false).isOpen()).isTrue();
    }

    private boolean openAfter(int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }
        return channel.isOpen();
    }

    @Test
    void theFirstRequestHasATimeLimit() {
        channel.freezeTime();
        ClientConnection connection = new ClientConnection(channel, budget);
        assertThat(openAfter(31)).isTrue();
        assertThat(openAfter(1)).isFalse();
        assertThat(connection.dropped()).isTrue();
    }

    @Test
    void onlyAnIdleConnectionTimesOut() {
        channel.freezeTime();
        ClientConnection connection = new ClientConnection(channel, budget);
        connection.handlerStarted();
        assertThat(openAfter(999)).isTrue();
        connection.handlerEnded();
        assertThat(openAfter(90)).isTrue();
        assertThat(openAfter(14)).isFalse();
    }

    @Test
    void pipelinedRequestsStayInTheSocket() {
        RequestDecoder decoder = new RequestDecoder(new ClientConnection(channel, budget), MIB);
        channel.pipeline().addLast(decoder);
        channel.writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\n\r\n".repeat(2_000), UTF_8));
        assertThat(channel.config().isAutoRead()).isFalse();
        for (int i = 0; i < 2_000; i++) {
            assertThat(channel.inboundMessages()).as("one head and its end").hasSize(2);
            channel.releaseInbound();
            decoder.next();
            channel.runPendingTasks();
        }
        assertThat(channel.config().isAutoRead()).isTrue();
    }
}
