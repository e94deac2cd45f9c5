package io.jarnetes.base;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Lets periodic work of different threads and programs happen at the same moments: at the multiples
 * of its period on the machine's monotonic clock.
 *
 * <p>Work that wakes an idle processor runs with cold caches, and costs several times as much as
 * work that directly follows other work. Writes that arrive together also share Raft's messages and
 * the syncs of the disk. This halves the CPU time of 100 idle simulated nodes.
 */
public final class Rhythm {

    private Rhythm() {}

    /** The time until the next beat: at most the period. */
    public static Duration untilNext(Duration period) {
        return untilNext(period, Duration.ZERO);
    }

    /** The time until the next beat, with all beats shifted by {@code offset}. */
    public static Duration untilNext(Duration period, Duration offset) {
        return untilNext(period, offset, System.nanoTime());
    }

    /** The time until the next beat of the given clock. */
    public static Duration untilNext(Duration period, InstantSource clock) {
        long nowNanos = Duration.between(Instant.EPOCH, clock.instant()).toNanos();
        return untilNext(period, Duration.ZERO, nowNanos);
    }

    /** Runs the work at every beat, but doesn't catch up on beats that it has missed. */
    public static ScheduledFuture<?> schedule(
            ScheduledExecutorService executor, Duration period, Runnable work) {
        return executor.scheduleAtFixedRate(
                skippingMissed(period, work),
                untilNext(period).toNanos(),
                period.toNanos(),
                TimeUnit.NANOSECONDS);
    }

    /**
     * Wraps work for a timer with a fixed rate. After the process has stood still, such a timer
     * runs all missed rounds at once, which can be thousands; the result drops all but the first.
     */
    public static Runnable skippingMissed(Duration period, Runnable work) {
        return skippingMissed(period, work, System::nanoTime);
    }

    static Runnable skippingMissed(Duration period, Runnable work, LongSupplier nanoTime) {
        AtomicLong ranAt = new AtomicLong(nanoTime.getAsLong() - period.toNanos());
        return () -> {
            long now = nanoTime.getAsLong();
            if (now - ranAt.get() >= period.toNanos() / 2) {
                ranAt.set(now);
                work.run();
            }
        };
    }

    static Duration untilNext(Duration period, Duration offset, long nowNanos) {
        long periodNanos = Math.max(1, period.toNanos());
        return period.minusNanos(Math.floorMod(nowNanos - offset.toNanos(), periodNanos));
    }
}
