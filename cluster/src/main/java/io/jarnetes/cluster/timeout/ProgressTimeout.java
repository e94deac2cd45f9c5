package io.jarnetes.cluster.timeout;

import io.jarnetes.base.Load;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * A time limit for a loop that waits. It begins anew whenever there is progress, and runs more
 * slowly while the machine is overloaded. It is spent in ten steps, at most one for each call of
 * {@link #exhausted}, so a laptop's sleep costs only one of them.
 */
public final class ProgressTimeout {

    private static final int STEPS = 10;

    private final long stepNanos;
    private final LongSupplier progress;
    private final LongSupplier nanos;
    private final DoubleSupplier slowdown;
    private final long began;
    private long lastStep;
    private long lastProgress;
    private double spent;

    /** For work that shows no progress. */
    public ProgressTimeout(Duration limit) {
        this(limit, () -> 0);
    }

    /**
     * @param limit how long an idle machine may go without progress
     * @param progress a number that begins at 0, and changes as the work gets on. A short wait
     *     never asks for it
     */
    public ProgressTimeout(Duration limit, LongSupplier progress) {
        this(limit, progress, System::nanoTime, Load::slowdown);
    }

    ProgressTimeout(
            Duration limit, LongSupplier progress, LongSupplier nanos, DoubleSupplier slowdown) {
        this.stepNanos = limit.toNanos() / STEPS;
        this.progress = progress;
        this.nanos = nanos;
        this.slowdown = slowdown;
        this.began = nanos.getAsLong();
        this.lastStep = began;
    }

    /** Whether time has run out. */
    public boolean exhausted() {
        long now = nanos.getAsLong();
        if (now - lastStep >= stepNanos) {
            lastStep = now;
            long mark = progress.getAsLong();
            spent = mark == lastProgress ? spent + 1 / slowdown.getAsDouble() : 0;
            lastProgress = mark;
        }
        return spent >= STEPS;
    }

    /** Pauses between two tries. Returns false instead if time has run out. */
    public boolean pause(Duration length) {
        if (exhausted()) {
            return false;
        }
        LockSupport.parkNanos(length.toNanos());
        return true;
    }

    /** Polls until the condition holds. Returns false if time runs out first. */
    public boolean await(Duration period, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (!pause(period)) {
                return false;
            }
        }
        return true;
    }

    /** The time since the wait began, for messages. */
    public Duration waited() {
        return Duration.ofNanos(nanos.getAsLong() - began);
    }
}
