package io.jarnetes.etcd.server.driver;

import io.jarnetes.base.log.Log;

/**
 * Decides when to take a snapshot, which allows old files of the log to be deleted, and when to
 * drop old entries from memory, which happens much more often. Both depend on the number and the
 * size of applied entries. Used on the apply thread.
 */
public final class SnapshotSchedule {
    private static final long FORGET_BYTES = 1 << 20;

    private final long snapshotCount;
    private final long memoryCount;
    private final long snapshotBytes;
    private final Log log;
    private long last;
    private long forgotten;
    private long bytes;
    private long bytesSinceForgotten;

    /**
     * @param snapshotCount after how many entries a snapshot is taken
     * @param memoryCount after how many entries the log in memory is shortened
     * @param last the index of the newest snapshot
     */
    public SnapshotSchedule(
            long snapshotCount, long memoryCount, LogLimits limits, long last, Log log) {
        this.snapshotCount = snapshotCount;
        this.memoryCount = memoryCount;
        this.snapshotBytes = limits.snapshotBytes();
        this.last = last;
        this.forgotten = last;
        this.log = log;
    }

    /** Whether there are enough new entries to shorten the log in memory. */
    boolean forgets(long applied) {
        return applied > forgotten + memoryCount || bytesSinceForgotten > FORGET_BYTES;
    }

    /** Notes that the log in memory was shortened at this index. */
    void forgotten(long index) {
        forgotten = index;
        bytesSinceForgotten = 0;
    }

    /** Adds the size of entries that were applied, or replayed after a restart. */
    void added(long size) {
        bytes += size;
        bytesSinceForgotten += size;
    }

    boolean due(long applied) {
        boolean due = applied - last > snapshotCount || bytes > snapshotBytes;
        if (due) {
            log.info(
                    "triggering snapshot",
                    "local-member-applied-index",
                    applied,
                    "local-member-snapshot-index",
                    last,
                    "local-member-snapshot-count",
                    snapshotCount);
        }
        return due;
    }

    void taken(long index) {
        last = index;
        forgotten(index);
        bytes = 0;
        log.info("saved snapshot", "snapshot-index", index);
    }
}
