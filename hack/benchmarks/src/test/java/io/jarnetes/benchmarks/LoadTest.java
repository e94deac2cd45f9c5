package io.jarnetes.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A load whose operations the test ends by hand; its connections are never opened. */
class LoadTest {
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Deque<Rpcs.Done> open = new ArrayDeque<>();
    private boolean workIsOver;

    @AfterEach
    void stop() throws InterruptedException {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    @Test
    void anOperationThatOutlastsTheWorkCanBeTheLongest() throws Exception {
        try (Connections connections = new Connections(loops, List.of(0), 1);
                Load load = Load.start((channel, random, done) -> open.add(done), connections, 2)) {
            long began = System.nanoTime();
            // The second client starts anew, so only the first one's operation is older than that.
            open.removeLast().done(new byte[0], null);
            long[] ended = new long[1];
            var sample =
                    load.measure(
                            () -> {
                                open.removeLast().done(new byte[0], null);
                                workIsOver = true;
                            },
                            // The CPU time is read once more when the measurement has ended.
                            () -> {
                                if (workIsOver) {
                                    ended[0] = System.nanoTime();
                                    List.copyOf(open).forEach(one -> one.done(new byte[0], null));
                                }
                                return 0;
                            });
            assertThat(sample.longest()).isGreaterThanOrEqualTo((ended[0] - began) / 1e6);
        }
    }
}
