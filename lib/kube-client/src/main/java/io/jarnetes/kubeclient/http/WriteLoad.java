package io.jarnetes.kubeclient.http;

import java.time.Duration;

/** Tells whether clients have a backlog of writes, behind which their Events should wait. */
public final class WriteLoad {
    /** A few writes at once are normal for a single small workload, whose Events shouldn't wait. */
    public static final int BUSY_WRITES = 4;

    /** Bridges the gaps between two batches of a large workload. */
    public static final Duration GAP = Duration.ofMillis(200);

    private int running;
    private boolean wasBusy;
    private long busyNanos;

    public synchronized void begin() {
        running++;
    }

    public synchronized void end() {
        if (running-- >= BUSY_WRITES) {
            wasBusy = true;
            busyNanos = System.nanoTime();
        }
    }

    /** Whether the clients are busy, or were so within this time. */
    public synchronized boolean busyWithin(Duration time) {
        return running >= BUSY_WRITES || wasBusy && System.nanoTime() - busyNanos < time.toNanos();
    }
}
