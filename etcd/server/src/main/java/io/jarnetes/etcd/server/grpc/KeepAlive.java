package io.jarnetes.etcd.server.grpc;

import io.netty.channel.Channel;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The timer that pings a silent client, and closes its connection if it doesn't answer. */
final class KeepAlive {
    private final Channel channel;
    private final Pings pings;
    private final Runnable ping;
    private @Nullable Future<?> timer;

    KeepAlive(Channel channel, Pings pings, Runnable ping) {
        this.channel = channel;
        this.pings = pings;
        this.ping = ping;
    }

    void start() {
        long nanos = pings.nanosUntilCheck(System.nanoTime());
        timer = channel.eventLoop().schedule(this::check, nanos, TimeUnit.NANOSECONDS);
    }

    private void check() {
        Pings.Due due = pings.check(System.nanoTime());
        if (due == Pings.Due.CLOSE) {
            channel.close();
            return;
        }
        if (due == Pings.Due.PING) {
            ping.run();
        }
        start();
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
