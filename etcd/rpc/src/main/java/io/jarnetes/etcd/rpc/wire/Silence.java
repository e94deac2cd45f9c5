package io.jarnetes.etcd.rpc.wire;

import java.time.Duration;

/**
 * Decides when a silent connection is pinged, and when it is closed. Times are those of {@link
 * System#nanoTime}.
 */
public final class Silence {
    /** What a connection has to do. */
    public enum Due {
        NOTHING,
        PING,
        CLOSE
    }

    private static final Duration SHORTEST_CLIENT_INTERVAL = Duration.ofSeconds(10);

    private final long interval;
    private final long timeout;
    private long heard;
    private boolean pinged;
    private long pingedAt;

    /**
     * @param interval how long it may be silent before a ping
     * @param timeout how long the answer to that ping may take
     */
    public Silence(Duration interval, Duration timeout, long now) {
        this.interval = interval.toNanos();
        this.timeout = timeout.toNanos();
        this.heard = now;
    }

    /**
     * The interval for a flag's value. Go's clients never ping more often, because servers would
     * disconnect them.
     */
    public static Duration clientInterval(Duration wanted) {
        return wanted.compareTo(SHORTEST_CLIENT_INTERVAL) < 0 ? SHORTEST_CLIENT_INTERVAL : wanted;
    }

    /** Something has arrived. */
    public void heard(long now) {
        heard = now;
        pinged = false;
    }

    public boolean awaitsAnswer() {
        return pinged;
    }

    public Due check(long now) {
        if (nanosUntilDue(now) > 0) {
            return Due.NOTHING;
        }
        if (pinged) {
            return Due.CLOSE;
        }
        pinged = true;
        pingedAt = now;
        return Due.PING;
    }

    /** When to check again. While a ping is out, its answer may make the next one due earlier. */
    public long nanosUntilCheck(long now) {
        return Math.min(interval, nanosUntilDue(now));
    }

    public long nanosUntilDue(long now) {
        return pinged ? timeout - (now - pingedAt) : interval - (now - heard);
    }
}
