package io.jarnetes.etcd.server.boot;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.Failure;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.server.apply.StartMembership;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalContents;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restores a member from its log, its snapshots and its database.
 *
 * <p>The WAL is read only from the segment of the newest snapshot, if that snapshot has a valid
 * record. Upstream reads the older segments too, and refuses to start if one is damaged, although
 * it needs none of their entries. {@code etcdutl check} reads all segments.
 */
final class Restart {
    private final EtcdConfig config;
    private final Disk disk;
    private final StoreOpener opener;
    private final List<Runnable> opened;
    private final Log log;

    /**
     * @param opened receives a task that closes it, for each opened file
     */
    Restart(EtcdConfig config, Disk disk, StoreOpener opener, List<Runnable> opened, Log log) {
        this.config = config;
        this.disk = disk;
        this.opener = opener;
        this.opened = opened;
        this.log = log;
    }

    /**
     * @throws BootException if the files don't match
     */
    BootState boot(Snapshotter snapshotter) {
        WalSnapshot expected = WalSnapshot.of(snapshotter.load().orElse(Snapshot.EMPTY));
        List<WalSnapshot> recorded = Wal.validSnapshots(disk, config.walPath(), expected);
        Optional<Snapshot> file = snapshotter.loadNewestAvailable(recorded);
        Backend backend = backend(snapshotter, recorded);
        opened.add(backend::close);
        Snapshot snapshot = start(file.orElse(Snapshot.EMPTY), newest(recorded, backend));
        requireBackend(backend, snapshot);
        opener.defragmentIfWorthwhile(backend, log);
        Wal.Opened reopened =
                Wal.open(disk, config.walPath(), WalSnapshot.of(snapshot), opener.walOptions());
        opened.add(reopened.wal()::close);
        WalContents contents = reopened.contents();
        if (contents.repaired() != null) {
            log.warn("repaired the write-ahead log", "cut", contents.repaired());
        }
        V2Keys.check(config.v2(), snapshot, contents.entries(), log);
        Metadata metadata = metadata(contents);
        MemoryStorage storage = new MemoryStorage();
        if (!snapshot.isEmpty()) {
            storage.applySnapshot(snapshot);
        }
        storage.setHardState(contents.hardState());
        storage.append(contents.entries());
        Stores stores = stores(backend, metadata, snapshot);
        List<Entry> applied =
                contents.entries().stream()
                        .takeWhile(entry -> entry.index() <= backend.consistentIndex())
                        .toList();
        StartMembership membership =
                backend.consistentIndex() > storage.lastIndex()
                        ? new ShortLog(stores, storage, log)
                                .skip(applied, reopened.wal(), snapshotter)
                        : MembershipRecovery.recover(stores.cluster(), snapshot, applied, log);
        long commit = storage.hardState().commit();
        if (config.cluster().forceNew()) {
            commit =
                    ForceNewCluster.rewrite(
                            storage,
                            reopened.wal(),
                            metadata.getNodeID(),
                            stores.cluster().roster(),
                            backend.consistentIndex());
        } else {
            Learners.requireAtMost(config.cluster().maxLearners(), stores.cluster().members());
        }
        log.info(
                config.cluster().forceNew() ? "forcing restart member" : "restarting local member",
                "cluster-id",
                Ids.hex(metadata.getClusterID()),
                "local-member-id",
                Ids.hex(metadata.getNodeID()),
                "commit-index",
                commit);
        return new BootState(
                metadata.getNodeID(),
                metadata.getClusterID(),
                storage,
                reopened.wal(),
                snapshotter,
                stores,
                membership,
                storage.snapshot().metadata().index(),
                opener.synced(),
                List.of());
    }

    /**
     * The snapshot to start from. If the newest one's file is missing, the log's record is enough,
     * because the database also has the members. But the v2 store is only in the files, so a member
     * that keeps one starts from an older file, or from the beginning, if the log reaches back.
     *
     * @param file the newest snapshot that has a file; empty for none
     */
    private Snapshot start(Snapshot file, Snapshot record) {
        if (file.metadata().index() >= record.metadata().index()) {
            return file;
        }
        if (config.compatibility() != Compatibility.V3_5) {
            return record;
        }
        if (leadsTo(file, record.metadata())) {
            return file;
        }
        log.warn(
                "the newest snapshot has no valid file, and the log doesn't reach back to an older one; keys of the API v2 are lost",
                "snapshot-index",
                record.metadata().index());
        return record;
    }

    private boolean leadsTo(Snapshot older, SnapshotMetadata newer) {
        try {
            return Wal.read(disk, config.walPath(), WalSnapshot.of(older)).entries().stream()
                    .anyMatch(entry ->
                            entry.index() == newer.index() && entry.term() == newer.term());
        } catch (DiskException _) {
            // Its segments were purged, or a snapshot from the leader has left a gap.
            return false;
        }
    }

    private Stores stores(Backend backend, Metadata metadata, Snapshot snapshot) {
        Stores stores = opener.stores(backend, metadata.getClusterID(), metadata.getNodeID());
        requireVersion(stores.cluster().version());
        requireSchema(stores.storageVersion());
        if (snapshot.data().length > 0) {
            stores.cluster().complete(V2Snapshot.decode(snapshot.data()));
        }
        StoreOpener.recoverV2(stores, snapshot);
        return stores;
    }

    /** Members of 3.5 don't know the field, so they don't check it. */
    private void requireSchema(String stored) {
        Compatibility own = config.compatibility();
        if (own != Compatibility.V3_5
                && VersionNumbers.minor(stored) > VersionNumbers.minor(own.version())) {
            throw new BootException(
                    "version \""
                            + stored
                            + "\" is not supported: the database is newer than this member; raise --cluster-compatibility, or use etcdutl migrate");
        }
    }

    /**
     * Opens the database. If a crash interrupted the replacement by a received database, finishes
     * that first.
     */
    private Backend backend(Snapshotter snapshotter, List<WalSnapshot> recorded) {
        Backend own = opener.backend();
        long index = recorded.stream().mapToLong(WalSnapshot::index).max().orElse(0);
        if (own.consistentIndex() >= index || !opener.hasReceived(snapshotter, index)) {
            return own;
        }
        own.close();
        log.info("Recovering from snapshot backend", "snapshot-index", index);
        opener.takeReceived(snapshotter, index);
        return opener.backend();
    }

    /**
     * The newest recorded snapshot that the database covers, without reading its file. Since 3.7,
     * upstream uses only that.
     */
    private static Snapshot newest(List<WalSnapshot> recorded, Backend backend) {
        return recorded.stream()
                .filter(r -> r.index() > 0 && r.confState() != null)
                .filter(r -> r.index() <= backend.consistentIndex())
                .max(Comparator.comparingLong(WalSnapshot::index))
                .map(r -> snapshot(r, Objects.requireNonNull(r.confState())))
                .orElse(Snapshot.EMPTY);
    }

    private static Snapshot snapshot(WalSnapshot record, ConfState state) {
        return new Snapshot(
                new byte[0], new SnapshotMetadata(state, record.index(), record.term()));
    }

    private static void requireBackend(Backend backend, Snapshot snapshot) {
        long index = snapshot.metadata().index();
        if (backend.consistentIndex() < index) {
            throw new BootException(
                    Failure.Kind.DATA_DAMAGED,
                    "failed to find database snapshot file (snap: snapshot file doesn't exist): the database ends at entry "
                            + backend.consistentIndex()
                            + ", but the log continues from a snapshot at entry "
                            + index
                            + ": db and wal belong to different members",
                    "restore from a snapshot");
        }
    }

    private void requireVersion(@Nullable String clusterVersion) {
        Compatibility own = config.compatibility();
        if (clusterVersion != null
                && VersionNumbers.minor(clusterVersion) > VersionNumbers.minor(own.version())) {
            throw new BootException(
                    "invalid downgrade; server version is lower than determined cluster version:"
                            + " this member runs at "
                            + own.version()
                            + ", the cluster at "
                            + clusterVersion);
        }
    }

    private Metadata metadata(WalContents contents) {
        try {
            return Metadata.parseFrom(contents.metadata());
        } catch (InvalidProtocolBufferException e) {
            String cause = "the log in " + config.walPath() + " has no readable metadata record";
            throw new BootException(new Failure(Failure.Kind.DATA_DAMAGED, cause), e);
        }
    }
}
