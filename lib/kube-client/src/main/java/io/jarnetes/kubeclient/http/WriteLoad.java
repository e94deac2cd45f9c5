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

    public synchronized void end(boolean answered) {
        if (running-- >= BUSY_WRITES && answered) {
            wasBusy = true;
            busyNanos = System.nanoTime();
        }
    }

    public synchronized boolean isBusy() {
        return running >= BUSY_WRITES || movedWithin(GAP);
    }

    /** Whether the server has answered a write of a backlog within this time. */
    public synchronized boolean movedWithin(Duration time) {
        return wasBusy && System.nanoTime() - busyNanos < time.toNanos();
    }
}
