package io.jarnetes.etcd.rpc.wire;

/** The revision at which a client's watch continues on a new stream, without gaps or repeats. */
public final class WatchPosition {
    private long next;

    /**
     * @param startRevision 0 for the next change
     */
    public WatchPosition(long startRevision) {
        next = startRevision;
    }

    public long next() {
        return next;
    }

    /** A watch from the past gets its events after this response, so it hasn't moved. */
    public void created(long headerRevision) {
        if (next == 0) {
            next = headerRevision + 1;
        }
    }

    /**
     * @param revision of the last event of a complete response, or of a progress report
     */
    public void delivered(long revision) {
        next = Math.max(next, revision + 1);
    }
}
