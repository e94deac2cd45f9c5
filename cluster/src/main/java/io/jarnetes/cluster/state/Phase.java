package io.jarnetes.cluster.state;

/** Where a control plane is in its life. ARCHITECTURE.md has the diagram. */
public enum Phase {
    /** It holds the data directory, and completes the files. */
    PREPARING,
    /** The components run, and requests are taken. */
    STARTING,
    /** It can't become ready until somebody repairs it. */
    STALLED,
    READY,
    /** It was ready, and then so many members failed for good that etcd has no quorum. */
    BROKEN,
    STOPPING,
    STOPPED;

    /** Whether the cluster has become ready. Only {@code status} checks whether it still works. */
    public boolean wasReady() {
        return this == READY || this == BROKEN;
    }

    public boolean needsRepair() {
        return this == STALLED || this == BROKEN;
    }

    public boolean hasEnded() {
        return this == STOPPING || this == STOPPED;
    }
}
