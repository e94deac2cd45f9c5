package io.jarnetes.etcd.server.boot;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.auth.AuthException;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.auth.TokenProvider;
import io.jarnetes.etcd.storage.auth.TokenProviders;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.backend.Replacement;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.lease.LessorConfig;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.v2store.V2Store;
import io.jarnetes.etcd.storage.wal.WalOptions;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.LongSupplier;

/** Opens the database and the stores on it. */
public final class StoreOpener {
    private static final long MEGABYTE = 1024 * 1024;

    private final EtcdConfig config;
    private final Disk disk;
    private final SyncedIndex synced = new SyncedIndex();
    private final LongSupplier leaseTime;

    /**
     * @param leaseTime the clock by which leases expire, like {@link System#nanoTime}
     * @throws BootException if {@code --auth-token} is invalid or names keys that can't be read
     */
    StoreOpener(EtcdConfig config, Disk disk, LongSupplier leaseTime) {
        this.config = config;
        this.disk = disk;
        this.leaseTime = leaseTime;
        tokens();
    }

    private TokenProvider tokens() {
        try {
            return TokenProviders.parse(
                    config.auth().token(),
                    config.auth().tokenTtlSeconds(),
                    new SecureRandom(),
                    System::nanoTime,
                    System::currentTimeMillis);
        } catch (AuthException e) {
            throw new BootException(e.code().text(), e);
        }
    }

    /** The last index that the log has on disk, which limits commits of the database. */
    SyncedIndex synced() {
        return synced;
    }

    Path databasePath() {
        return config.snapPath().resolve("db");
    }

    /** Opens the database with upstream's bbolt options, or creates it. */
    public Backend backend() {
        EtcdConfig.Storage storage = config.storage();
        return Backend.open(
                disk,
                databasePath(),
                options(),
                new BackendOptions(
                        storage.batchInterval().toNanos(),
                        storage.batchLimit(),
                        System::nanoTime,
                        synced));
    }

    /** For {@code --bootstrap-defrag-threshold-megabytes}. */
    void defragmentIfWorthwhile(Backend backend, Log log) {
        long threshold = config.options().checks().defragMegabytes() * MEGABYTE;
        if (threshold <= 0) {
            return;
        }
        Log sizes =
                log.with(
                        "current-db-size-bytes",
                        backend.size(),
                        "current-db-size-in-use-bytes",
                        backend.sizeInUse());
        if (backend.size() - backend.sizeInUse() < threshold) {
            sizes.info(
                    "Skipping defragmentation",
                    "experimental-bootstrap-defrag-threshold-bytes",
                    threshold);
            return;
        }
        sizes.info("defragmenting", "path", databasePath());
        backend.defrag();
        log.info("finished defragmenting directory", "current-db-size-bytes", backend.size());
    }

    private Options options() {
        return Options.DEFAULTS.withNoSync(config.storage().unsafeNoFsync());
    }

    /**
     * Whether a database was received with this snapshot and hasn't replaced the present one yet.
     */
    boolean hasReceived(Snapshotter snapshotter, long index) {
        return disk.exists(snapshotter.databasePath(index));
    }

    /**
     * Replaces the database with the one that came with a snapshot, if that hasn't happened yet.
     */
    public boolean takeReceived(Snapshotter snapshotter, long index) {
        if (!hasReceived(snapshotter, index)) {
            return false;
        }
        // The present database is replaced only by one that can be opened.
        Backend.requireSound(disk, snapshotter.databasePath(index), options(), index);
        Replacement.replace(disk, snapshotter.databasePath(index), databasePath());
        return true;
    }

    Stores stores(Backend backend, long clusterId, long memberId) {
        long electionMillis = config.timing().election().toMillis();
        // Like upstream, one and a half election time-outs, rounded up to seconds.
        long minTtl = (3 * electionMillis / 2 + 999) / 1000;
        RaftCluster cluster =
                RaftCluster.open(backend, clusterId, memberId, config.cluster().maxLearners());
        Lessor lessor =
                Lessor.open(
                        backend,
                        new LessorConfig(
                                minTtl,
                                config.options().has(Feature.LEASE_CHECKPOINT)
                                        ? LessorConfig.DEFAULT_CHECKPOINT_INTERVAL_SECONDS
                                        : 0,
                                () ->
                                        config.options().has(Feature.LEASE_CHECKPOINT_PERSIST)
                                                || VersionNumbers.minor(
                                                                String.valueOf(cluster.version()))
                                                        >= 6,
                                leaseTime));
        Mvcc mvcc = Mvcc.open(backend, lessor);
        AuthStore auth =
                AuthStore.open(
                        backend,
                        tokens(),
                        config.auth().bcryptCost(),
                        config.compatibility() != EtcdConfig.Compatibility.V3_5);
        boolean keepsV2 = config.compatibility() == EtcdConfig.Compatibility.V3_5;
        return new Stores(
                backend,
                mvcc,
                lessor,
                auth,
                AlarmStore.open(backend),
                cluster,
                keepsV2 ? V2Snapshot.newStore() : null);
    }

    /** Restores the v2 store from a snapshot. Snapshots of members of etcd 3.7 have no v2 store. */
    public static void recoverV2(Stores stores, Snapshot snapshot) {
        V2Store v2 = stores.v2();
        if (v2 != null && !snapshot.isEmpty()) {
            boolean there = snapshot.data().length > 0;
            v2.recover(there ? snapshot.data() : stores.cluster().v2SnapshotJson());
        }
    }

    /** How the log is written. */
    WalOptions walOptions() {
        return new WalOptions(WalOptions.DEFAULTS.segmentBytes(), config.storage().unsafeNoFsync());
    }
}
