package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.server.apply.Applier;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.storage.backend.Backend;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of the apply thread: passes batches of entries to the {@link Applier}, tells raft
 * and waiting reads how far it is, and takes snapshots.
 */
public final class ApplyDriver {
    /** Raft may be waiting until batches larger than this are applied, so it is told at once. */
    private static final long REPORT_BYTES = 64 * 1024;

    /** The reports to the raft thread. None of them waits for that thread. */
    public interface Raft {
        /** Notes that everything up to this index is applied; the next round uses it. */
        void applied(long index);

        /**
         * Follows {@link #applied} if a conf change was among the entries. It is handled at once,
         * because the member can't campaign before that.
         */
        void reconfigured(long index);

        /** Wakes the thread to check its input again. */
        void wake();

        /** Drops old applied entries from the log in memory. */
        void forget(long index, ConfState state);

        /** Records in the log that the database on disk has everything up to this index. */
        void snapshot(long index, ConfState state, byte[] data);
    }

    private final Stores stores;
    private final Applier applier;
    private final AppliedWaits applied;
    private final SnapshotSchedule snapshots;
    private final Raft raft;

    public ApplyDriver(
            Stores stores,
            Applier applier,
            AppliedWaits applied,
            SnapshotSchedule snapshots,
            Raft raft) {
        this.stores = stores;
        this.applier = applier;
        this.applied = applied;
        this.snapshots = snapshots;
        this.raft = raft;
    }

    /** Applies the next committed entries; there must be at least one. */
    public void apply(List<Entry> entries) {
        long bytes = 0;
        boolean reconfigured = false;
        for (Entry entry : entries) {
            applier.apply(entry);
            bytes += entry.data().length;
            reconfigured |= entry.type() == EntryType.CONF_CHANGE;
        }
        long last = entries.getLast().index();
        applied.advance(last);
        raft.applied(last);
        if (reconfigured) {
            raft.reconfigured(last);
        } else if (bytes > REPORT_BYTES) {
            raft.wake();
        }
        snapshots.added(bytes);
    }

    /**
     * Takes a snapshot, or shortens the log in memory, if either is due. A snapshot waits for the
     * disk, so the clients of a batch should be answered first.
     *
     * @return whether it took a snapshot
     */
    public boolean shortenLog() {
        long index = applied.applied();
        if (!isReplaying() && (applier.takeDowngraded() || snapshots.due(index))) {
            stores.commitAll();
            byte[] data = stores.snapshotJson();
            snapshots.taken(index);
            raft.snapshot(index, applier.confState(), data);
            return true;
        }
        if (snapshots.forgets(index)) {
            snapshots.forgotten(index);
            raft.forget(index, applier.confState());
        }
        return false;
    }

    /**
     * Commits the database, and describes it for a follower.
     *
     * @return null during the replay after a restart; the transfer must then fail, and the follower
     *     will ask again
     */
    public @Nullable Snapshot snapshotToSend() {
        if (isReplaying()) {
            return null;
        }
        stores.commitAll();
        Backend backend = stores.backend();
        SnapshotMetadata at =
                new SnapshotMetadata(
                        applier.confState(), backend.consistentIndex(), backend.consistentTerm());
        return new Snapshot(stores.snapshotJson(), at);
    }

    /** Continues after a leader's snapshot, whose database the stores have already. */
    public void restored(SnapshotMetadata snapshot) {
        applier.restored(snapshot.confState());
        snapshots.taken(snapshot.index());
        applied.advance(snapshot.index());
        raft.applied(snapshot.index());
    }

    /**
     * After a restart, the database is ahead of the configuration that a snapshot would contain.
     */
    private boolean isReplaying() {
        return applied.applied() < stores.backend().consistentIndex();
    }
}
