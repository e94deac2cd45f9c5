package io.jarnetes.etcd.rpc;

import java.time.Duration;

/**
 * The rule for when the silent other side of a connection is pinged, and when it is given up. Times
 * are those of {@link System#nanoTime}.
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
     * @param interval a ping is due after so much silence
     * @param timeout and its answer within this time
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
