package io.jarnetes.cluster.up;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Decides when an unattended {@code up} stops waiting for a repair. */
final class RepairDeadline {

    static final String RULE =
            "Without a terminal, it exits in a minute, unless a command such as `jarnetes status` uses its data directory.";

    private static final Duration FIRST_LIMIT = Duration.ofMinutes(1);

    /** A repair may go on with kubectl or an editor, which we don't see. */
    private static final Duration LIMIT_AFTER_COMMAND = Duration.ofMinutes(10);

    private Duration left = FIRST_LIMIT;
    private long lastTouch;
    private boolean extended;

    RepairDeadline(long touched) {
        lastTouch = touched;
    }

    /**
     * @param passed the time since the last call
     * @param touched changes with each command
     * @param causeIsGone asked when time is up, because a repaired cluster needs a while to recover
     */
    boolean isOver(Duration passed, long touched, BooleanSupplier causeIsGone) {
        left = touched == lastTouch ? left.minus(passed) : LIMIT_AFTER_COMMAND;
        lastTouch = touched;
        if (!left.isPositive() && !extended && causeIsGone.getAsBoolean()) {
            extended = true;
            left = FIRST_LIMIT;
        }
        return !left.isPositive();
    }
}
