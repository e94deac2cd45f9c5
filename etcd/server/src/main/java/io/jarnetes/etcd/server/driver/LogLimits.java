package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.Config;

/**
 * How much of the raft log a member holds in memory. Upstream only counts entries, but 5,000
 * entries with large objects are gigabytes.
 *
 * @param catchUpBytes applied entries that are kept in case a follower falls behind
 * @param backlogBytes entries that wait for a follower that is catching up, or for the apply thread
 * @param snapshotBytes entries between two snapshots. A start reads these into memory. A snapshot
 *     commits the database, so this also limits the changes that wait for a commit
 * @param inflightBytes entries on their way to one follower
 */
public record LogLimits(
        long catchUpBytes, long backlogBytes, long snapshotBytes, long inflightBytes) {
    private static final long MAX_SNAPSHOT_BYTES = 32L << 20;

    /** Small parts of the heap, which several members may share with the rest of a cluster. */
    public static LogLimits ofHeap() {
        long heap = Runtime.getRuntime().maxMemory();
        long catchUp = heap / 64;
        return new LogLimits(
                catchUp,
                heap / 8,
                Math.min(MAX_SNAPSHOT_BYTES, catchUp),
                Math.max(Config.MAX_SIZE_PER_MSG_BYTES, heap / 32));
    }
}
