package io.jarnetes.etcd.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.budget.MemoryBudget;
import io.jarnetes.etcd.server.http.SiteService;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The time limit for a connection to show its protocol. */
class ProtocolSnifferTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();

    ProtocolSnifferTest() {
        ServerContext server =
                new ServerContext(
                        new Methods(List.of()),
                        EchoServer.LIMITS,
                        Traffic.UNCOUNTED,
                        new SiteService(_ -> new CompletableFuture<>(), false),
                        Log.none());
        channel.freezeTime();
        channel.pipeline()
                .addLast(new ProtocolSniffer(server, MemoryBudget.ofHeap().connect(_ -> {})));
    }

    @Test
    void halfAPrefaceIsWaitedForTwoMinutes() {
        receive("PRI * ");
        assertThat(isOpenAfter(119)).isTrue();
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void aConnectionThatHasShownItsProtocolStaysOpen() {
        receive("GET /health HTTP/1.1\r\n\r\n");
        assertThat(isOpenAfter(600)).isTrue();
        channel.finishAndReleaseAll();
    }

    private void receive(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
    }

    private boolean isOpenAfter(int seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return channel.isOpen();
    }
}
