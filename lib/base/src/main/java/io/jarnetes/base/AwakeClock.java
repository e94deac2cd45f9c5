package io.jarnetes.base;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A clock for durations that stands still while the process does: after SIGSTOP, in a paused
 * virtual machine, during a long garbage collection. It measures how long somebody else has been
 * silent, because a process that didn't run couldn't have heard anybody.
 *
 * <p>It takes a long time between two readings for a pause, so somebody must read it often. {@link
 * Watchdog#clock} returns one for which that is done. Safe for any thread; never blocks.
 */
public final class AwakeClock implements InstantSource {

    private final InstantSource monotonic;
    private final Duration longestStep;
    private final AtomicReference<Reading> last;

    private record Reading(Instant monotonic, Instant awake) {}

    /**
     * @param longestStep the most that it moves from one reading to the next
     */
    public AwakeClock(InstantSource monotonic, Duration longestStep) {
        this.monotonic = monotonic;
        this.longestStep = longestStep;
        this.last = new AtomicReference<>(new Reading(monotonic.instant(), Instant.EPOCH));
    }

    @Override
    public Instant instant() {
        return last.updateAndGet(this::next).awake();
    }

    private Reading next(Reading before) {
        Instant now = monotonic.instant();
        Duration step = Duration.between(before.monotonic(), now);
        return new Reading(
                now, before.awake().plus(step.compareTo(longestStep) < 0 ? step : longestStep));
    }
}
