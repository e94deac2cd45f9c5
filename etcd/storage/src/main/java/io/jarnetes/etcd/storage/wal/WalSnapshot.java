package io.jarnetes.etcd.storage.wal;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The log's record of a snapshot (walpb.Snapshot).
 *
 * @param index the last entry that the snapshot covers; 0 for the beginning of the log
 * @param term the term of that entry
 * @param confState the configuration there; null at the beginning, and in logs older than 3.5
 */
public record WalSnapshot(long index, long term, @Nullable ConfState confState) {
    /** The beginning of the log. */
    public static final WalSnapshot BEGINNING = new WalSnapshot(0, 0, null);

    /** The record of a snapshot; {@link #BEGINNING} for the empty one. */
    public static WalSnapshot of(Snapshot snapshot) {
        SnapshotMetadata m = snapshot.metadata();
        return snapshot.isEmpty() ? BEGINNING : new WalSnapshot(m.index(), m.term(), m.confState());
    }

    /** Whether this is the record of the snapshot with that index and term. */
    public boolean isAt(long index, long term) {
        return this.index == index && this.term == term;
    }
}
