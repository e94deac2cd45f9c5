package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.server.apply.StartMembership;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import java.util.List;

/**
 * A member's state as its files describe it.
 *
 * @param storage the log, from the snapshot on
 * @param applied the index of the snapshot: raft hands out the entries after it
 * @param synced the last index that the log has on disk, which limits commits of the database
 * @param remotes the members of a cluster that this one joins; the transport needs them before the
 *     log names them
 */
public record BootState(
        long memberId,
        long clusterId,
        MemoryStorage storage,
        Wal wal,
        Snapshotter snapshotter,
        Stores stores,
        StartMembership membership,
        long applied,
        SyncedIndex synced,
        List<Member> remotes) {}
