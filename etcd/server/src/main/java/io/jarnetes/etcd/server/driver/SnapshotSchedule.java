package io.jarnetes.etcd.server.driver;

import io.jarnetes.base.log.Log;

/**
 * Decides when to take a snapshot, which allows old files of the log to be deleted, and when to
 * drop old entries from memory, which happens much more often. Both depend on the number of applied
 * entries, snapshots also on their size. Used on the apply thread.
 */
public final class SnapshotSchedule {
    /**
     * A start reads all entries since the last snapshot into memory, so their total size is
     * limited, too. Upstream only counts entries, but 10,000 entries with large objects can be a
     * gigabyte.
     */
    private static final long MAX_BYTES = 32L << 20;

    private final long snapshotCount;
    private final long memoryCount;
    private final Log log;
    private long last;
    private long forgotten;
    private long bytes;

    /**
     * @param snapshotCount after how many entries a snapshot is taken
     * @param memoryCount after how many entries the log in memory is shortened
     * @param last the index of the newest snapshot
     */
    public SnapshotSchedule(long snapshotCount, long memoryCount, long last, Log log) {
        this.snapshotCount = snapshotCount;
        this.memoryCount = memoryCount;
        this.last = last;
        this.forgotten = last;
        this.log = log;
    }

    /** Whether there are enough new entries to shorten the log in memory. */
    boolean forgets(long applied) {
        return applied > forgotten + memoryCount;
    }

    /** Notes that the log in memory was shortened at this index. */
    void forgotten(long index) {
        forgotten = index;
    }

    /** Adds the size of entries that were applied, or replayed after a restart. */
    void added(long size) {
        bytes += size;
    }

    boolean due(long applied) {
        boolean due = applied - last > snapshotCount || bytes > MAX_BYTES;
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
        forgotten = index;
        bytes = 0;
        log.info("saved snapshot", "snapshot-index", index);
    }
}
