package io.jarnetes.base;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * A clock for durations. It runs on evenly when somebody sets the wall clock, so the difference of
 * two of its instants is the time that has really passed between them. A single instant means
 * nothing: it must not be shown, stored, or compared with one of another clock.
 */
public final class MonotonicClock extends Clock {

    private final long origin = System.nanoTime();

    @Override
    public Instant instant() {
        return Instant.EPOCH.plusNanos(System.nanoTime() - origin);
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
