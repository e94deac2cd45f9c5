package io.jarnetes.etcd.rpc;

import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.netty.channel.EventLoop;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends the calls whose time is up. Nearly all calls end in time, so there is one timer for the
 * earliest deadline instead of one for each call. Only used on the event loop.
 */
public final class Deadlines {
    /** A call may end this late, so that close deadlines share one check. */
    private static final long PRECISION_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A call that may have a deadline. */
    public interface Timed {
        /** How long it may still take, or {@link Timeouts#NEVER}. */
        long nanosLeft(long now);

        void expired();
    }

    private final EventLoop loop;
    private final Collection<? extends Timed> calls;
    private @Nullable Future<?> timer;
    private long timerSet;
    private long timerNanos;

    /**
     * @param calls a view of the open calls
     */
    public Deadlines(EventLoop loop, Collection<? extends Timed> calls) {
        this.loop = loop;
        this.calls = calls;
    }

    /** What is left of a time-out, which may be {@link Timeouts#NEVER}. */
    public static long left(long timeoutNanos, long began, long now) {
        return timeoutNanos == Timeouts.NEVER ? Timeouts.NEVER : timeoutNanos - (now - began);
    }

    /**
     * Makes sure that the calls are checked after that time, unless it is {@link Timeouts#NEVER}.
     */
    public void checkAfter(long nanos, long now) {
        if (nanos == Timeouts.NEVER) {
            return;
        }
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
        for (Timed call : List.copyOf(calls)) {
            long left = call.nanosLeft(now);
            if (left <= 0) {
                call.expired();
            } else {
                checkAfter(left, now);
            }
        }
    }

    public void stop() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
