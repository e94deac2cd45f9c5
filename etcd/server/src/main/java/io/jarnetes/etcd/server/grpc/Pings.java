package io.jarnetes.etcd.server.grpc;

import java.time.Duration;

/**
 * The rule of Go's gRPC for when a client pings too often. Times are those of {@link
 * System#nanoTime}.
 */
final class Pings {
    private static final int MAX_STRIKES = 2;

    private final long minInterval;
    private boolean excused = true;
    private long lastPing;
    private int strikes;

    Pings(Duration minInterval) {
        this.minInterval = minInterval.toNanos();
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
