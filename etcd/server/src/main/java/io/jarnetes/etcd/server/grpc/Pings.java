package io.jarnetes.etcd.server.grpc;

/**
 * The rules for pings, as in Go's gRPC: when a silent client is pinged or given up, and when a
 * client pings too often. Times are those of {@link System#nanoTime}.
 */
final class Pings {
    private static final int MAX_STRIKES = 2;

    /** What a connection has to do about its client's silence. */
    enum Due {
        NOTHING,
        PING,
        CLOSE
    }

    private final long minInterval;
    private final long keepAlive;
    private final long timeout;

    private long heard;
    private boolean pinged;
    private long pingedAt;

    private boolean excused = true;
    private long lastPing;
    private int strikes;

    Pings(GrpcLimits limits, long now) {
        this.minInterval = limits.minPingInterval().toNanos();
        this.keepAlive = limits.keepAlive().toNanos();
        this.timeout = limits.keepAliveTimeout().toNanos();
        this.heard = now;
    }

    /** Something has arrived from the client. */
    void heard(long now) {
        heard = now;
        pinged = false;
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
        return Math.min(keepAlive, nanosUntilDue(now));
    }

    private long nanosUntilDue(long now) {
        return pinged ? timeout - (now - pingedAt) : keepAlive - (now - heard);
    }

    /** A response was sent. Clients ping after data to measure the bandwidth, which is allowed. */
    void responded() {
        excused = true;
    }

    /** Counts a ping of the client, and returns whether it is one too many. */
    boolean isTooMany(long now) {
        if (excused) {
            strikes = 0;
        } else if (now - lastPing < minInterval) {
            strikes++;
        }
        excused = false;
        lastPing = now;
        return strikes > MAX_STRIKES;
    }
}
