package io.jarnetes.base;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

/**
 * A clock for durations. It runs on evenly when somebody sets the wall clock, so the difference of
 * two of its instants is the time that has really passed between them. A single instant means
 * nothing: it must not be shown, stored, or compared with one of another clock.
 */
public final class MonotonicClock extends Clock {

    private final LongSupplier nanoTime;
    private final long origin;

    public MonotonicClock() {
        this(System::nanoTime);
    }

    MonotonicClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.origin = nanoTime.getAsLong();
    }

    @Override
    public Instant instant() {
        return Instant.EPOCH.plusNanos(nanoTime.getAsLong() - origin);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
