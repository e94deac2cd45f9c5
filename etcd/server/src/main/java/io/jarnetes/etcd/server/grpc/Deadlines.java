package io.jarnetes.etcd.server.grpc;

import io.netty.channel.EventLoop;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends the calls of a connection whose time is up. Nearly all calls end in time, so there is one
 * timer for the earliest deadline instead of one for each call. Only used on the event loop.
 */
final class Deadlines {
    /** A call may end this late, so that close deadlines share one check. */
    private static final long PRECISION_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final EventLoop loop;
    private final Collection<GrpcCall<?, ?>> calls;
    private @Nullable Future<?> timer;
    private long timerSet;
    private long timerNanos;

    /**
     * @param calls a view of the open calls
     */
    Deadlines(EventLoop loop, Collection<GrpcCall<?, ?>> calls) {
        this.loop = loop;
        this.calls = calls;
    }

    /** Makes sure that the calls are checked after that time. */
    void checkAfter(long nanos, long now) {
        if (timer == null || nanos < timerNanos - (now - timerSet) - PRECISION_NANOS) {
            stop();
            timerSet = now;
            timerNanos = Math.max(nanos, PRECISION_NANOS);
            timer = loop.schedule(this::check, timerNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void check() {
        timer = null;
        long now = System.nanoTime();
        for (GrpcCall<?, ?> call : List.copyOf(calls)) {
            long left = call.nanosLeft(now);
            if (left <= 0) {
                call.expired();
            } else if (left != RequestHeaders.NO_TIMEOUT) {
                checkAfter(left, now);
            }
        }
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
