package io.jarnetes.etcd.server.boot;

import io.jarnetes.base.Failure;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.server.apply.StartMembership;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.util.List;

/**
 * A log that ends before the database does. Its end was lost, or upstream's etcd crashed after it
 * had applied entries that it was still writing.
 *
 * <p>Upstream starts anyway, and skips new entries until their index passes the database's. Here
 * the database becomes a snapshot, like one from a leader, because it holds only committed entries.
 * That isn't possible for a member with v2 keys.
 */
record ShortLog(Stores stores, MemoryStorage storage, Log log) {

    /**
     * Makes the log continue after the database's last entry.
     *
     * @param entries all that the log has after its snapshot
     * @throws BootException if the database can't stand in for the missing entries
     */
    StartMembership skip(List<Entry> entries, Wal wal, Snapshotter snapshotter) {
        RaftCluster cluster = stores.cluster();
        long index = stores.backend().consistentIndex();
        long term = stores.backend().consistentTerm();
        // The database has no keys of the API v2, and those of 3.4 have no term.
        if (term == 0
                || !cluster.roster().knows(cluster.localId())
                || (stores.v2() != null && V2Keys.exist(storage.snapshot(), entries))) {
            throw new BootException(
                    Failure.Kind.DATA_DAMAGED,
                    "the database ends at entry "
                            + index
                            + ", but the log at entry "
                            + storage.lastIndex()
                            + ": the log has lost entries",
                    "move its data directory aside; then restore from a snapshot, or remove the member and add it again");
        }
        log.warn(
                "the write-ahead log has lost entries; continuing from the database",
                "last-index",
                storage.lastIndex(),
                "consistent-index",
                index);
        StartMembership membership = MembershipRecovery.ofDatabase(cluster);
        Snapshot snapshot =
                new Snapshot(
                        cluster.v2SnapshotJson(),
                        new SnapshotMetadata(membership.confState(), index, term));
        HardState saved = storage.hardState();
        HardState state =
                term > saved.term()
                        ? new HardState(term, Ids.NONE, index)
                        : saved.withCommit(index);
        snapshotter.save(snapshot);
        wal.saveSnapshot(new WalSnapshot(index, term, membership.confState()));
        wal.save(state, List.of());
        wal.sync();
        storage.applySnapshot(snapshot);
        storage.setHardState(state);
        StoreOpener.recoverV2(stores, snapshot);
        return membership;
    }
}
