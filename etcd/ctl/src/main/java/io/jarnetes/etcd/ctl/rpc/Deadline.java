package io.jarnetes.etcd.ctl.rpc;

import io.jarnetes.etcd.rpc.wire.Timeouts;
import java.time.Duration;

/**
 * A time limit for waiting.
 *
 * @param nanos the time by {@link System#nanoTime()}; ignored for {@link #NEVER}
 */
public record Deadline(long nanos, boolean finite) {
    /** No time limit. */
    public static final Deadline NEVER = new Deadline(0, false);

    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos(), true);
    }

    /**
     * The remaining time, 0 or less if the deadline has passed; a very long time for {@link
     * #NEVER}.
     */
    public long leftNanos() {
        return finite ? nanos - System.nanoTime() : Timeouts.NEVER;
    }

    public boolean passed() {
        return leftNanos() <= 0;
    }

    /** The earlier of this deadline and the given time from now. */
    public Deadline atMost(Duration time) {
        return leftNanos() < time.toNanos() ? this : in(time);
    }
}
