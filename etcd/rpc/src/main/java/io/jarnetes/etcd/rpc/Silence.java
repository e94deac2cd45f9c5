package io.jarnetes.etcd.rpc;

import java.time.Duration;

/**
 * Decides when a silent connection is pinged, and when it is closed. Times are those of {@link
 * System#nanoTime}.
 */
public final class Silence {
    /** What a connection has to do. */
    enum Due {
        NOTHING,
        PING,
        CLOSE
    }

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

    /** Something has arrived. */
    public void heard(long now) {
        heard = now;
        pinged = false;
    }

    boolean awaitsAnswer() {
        return pinged;
    }

    Due check(long now) {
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
    long nanosUntilCheck(long now) {
        return Math.min(interval, nanosUntilDue(now));
    }

    private long nanosUntilDue(long now) {
        return pinged ? timeout - (now - pingedAt) : interval - (now - heard);
    }
}
