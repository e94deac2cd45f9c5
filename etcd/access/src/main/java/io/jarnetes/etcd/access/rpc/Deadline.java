package io.jarnetes.etcd.access.rpc;

import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.net.dial.TimedSocket;
import java.io.Closeable;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A time limit for waiting. Any thread may use it.
 *
 * <p>A new JVM needs long to load keys and classes and to compute its first handshake, above all on
 * a busy machine. That isn't the server's fault, so the clock of a limit {@link #forServer} runs
 * only inside {@link #waiting}.
 */
public final class Deadline implements TimedSocket.Limit {
    /** No time limit. */
    public static final Deadline NEVER =
            new Deadline(new Stopwatch(() -> 0, false), Timeouts.NEVER);

    /** A stretch of time, which ends when it is closed. */
    public interface Span extends Closeable {
        @Override
        void close();
    }

    private final Stopwatch watch;
    private final long endNanos;

    private Deadline(Stopwatch watch, long endNanos) {
        this.watch = watch;
        this.endNanos = endNanos;
    }

    /** Passes after this time, whatever is done meanwhile. */
    public static Deadline in(Duration time) {
        return new Deadline(new Stopwatch(System::nanoTime, false), time.toNanos());
    }

    /** Passes when the server has been waited for this long. */
    public static Deadline forServer(Duration time) {
        return forServer(time, System::nanoTime);
    }

    /** Like {@link #forServer(Duration)}, with another clock like {@link System#nanoTime}. */
    public static Deadline forServer(Duration time, LongSupplier clock) {
        return new Deadline(new Stopwatch(clock, true), time.toNanos());
    }

    /**
     * The remaining time, 0 or less if the deadline has passed; a very long time for {@link
     * #NEVER}.
     */
    @Override
    public long leftNanos() {
        return endNanos - watch.elapsedNanos();
    }

    public boolean passed() {
        return leftNanos() <= 0;
    }

    /** The earlier of this deadline and the given time from now. */
    public Deadline atMost(Duration time) {
        if (endNanos == Timeouts.NEVER) {
            return forServer(time);
        }
        return new Deadline(watch, Math.min(endNanos, watch.elapsedNanos() + time.toNanos()));
    }

    /** Begins a time in which this thread waits for the server or the network. */
    @Override
    public Span waiting() {
        return watch.count(-1);
    }

    /** Begins a time in which one more thread works for the caller. Its work stops the clock. */
    public Span helping() {
        return watch.count(1);
    }

    /** Measures the time in which no thread works. */
    private static final class Stopwatch {
        private final LongSupplier clock;
        private final boolean stops;
        private int working = 1;
        private long readAt;
        private long elapsed;

        /**
         * @param stops false to measure all time
         */
        Stopwatch(LongSupplier clock, boolean stops) {
            this.clock = clock;
            this.stops = stops;
            this.readAt = clock.getAsLong();
        }

        long elapsedNanos() {
            return stops ? add(0) : clock.getAsLong() - readAt;
        }

        Span count(int threads) {
            if (!stops) {
                return () -> {};
            }
            add(threads);
            return () -> add(-threads);
        }

        private synchronized long add(int threads) {
            long now = clock.getAsLong();
            elapsed += working <= 0 ? now - readAt : 0;
            readAt = now;
            working += threads;
            return elapsed;
        }
    }
}
