package io.jarnetes.etcd.raft.log;

/** The leader has committed entries that this member once confirmed, but no longer has. */
public final class LostEntriesException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    LostEntriesException(long commit, long lastIndex) {
        super(
                "tocommit(%s) is out of range [lastIndex(%s)]. Was the raft log corrupted, truncated, or lost?"
                        .formatted(commit, lastIndex));
    }
}
