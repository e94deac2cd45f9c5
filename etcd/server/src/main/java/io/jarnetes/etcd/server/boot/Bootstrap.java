package io.jarnetes.etcd.server.boot;

import io.jarnetes.base.Failure;
import io.jarnetes.base.log.Failures;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberIds;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Gets a member's state from its configuration and its files, in upstream's order: directories,
 * database, write-ahead log, membership. {@link Restart} handles members that already have a log.
 */
public final class Bootstrap {
    private final EtcdConfig config;
    private final InitialCluster initial;
    private final Disk disk;
    private final RemoteCluster remote;
    private final StoreOpener opener;
    private final Log log;
    private final List<Runnable> opened = new ArrayList<>();

    /**
     * @param leaseTime the clock by which leases expire, like {@link System#nanoTime}
     */
    public Bootstrap(
            EtcdConfig config, Disk disk, RemoteCluster remote, LongSupplier leaseTime, Log log) {
        this.config = config;
        this.initial = new InitialCluster(config);
        this.disk = disk;
        this.remote = remote;
        this.opener = new StoreOpener(config, disk, leaseTime);
        this.log = log;
    }

    /**
     * @throws BootException if the configuration and the files don't match
     */
    public BootState boot() {
        try {
            BootState state = bootFromDisk();
            state.storage().setConfState(state.membership().confState());
            return state;
        } catch (RuntimeException | Error e) {
            giveUp(e);
            throw e;
        }
    }

    /**
     * Closes what {@link #boot} has opened, for a member that can't start after all. Another member
     * that starts on the same directory, perhaps in this process, needs the locks.
     */
    public void giveUp(Throwable reason) {
        opened.forEach(close -> closeAfter(reason, close));
    }

    private static void closeAfter(Throwable reason, Runnable close) {
        try {
            close.run();
        } catch (RuntimeException e) {
            reason.addSuppressed(e);
        }
    }

    private BootState bootFromDisk() {
        DataDirectory.refuseProxy(disk, config.dataDir());
        if (DataDirectory.isInitialized(config)) {
            return new Restart(config, disk, opener, opened, log).boot(snapshotter());
        }
        if (config.cluster().forceNew()) {
            throw new BootException(
                    "--force-new-cluster needs the data directory of a member, and "
                            + config.walPath()
                            + " contains no write-ahead log");
        }
        if (!config.cluster().existing()) {
            return startNew();
        }
        try {
            return join();
        } catch (BootException e) {
            throw new BootException(Failure.Kind.CANNOT_JOIN, Failures.text(e), "");
        }
    }

    /**
     * Creates the directory. For a new member this happens only after its configuration was
     * checked.
     */
    private Snapshotter snapshotter() {
        Path snapDir = config.snapPath();
        disk.createDirectories(snapDir);
        Snapshotter snapshotter =
                new Snapshotter(
                        disk,
                        snapDir,
                        e ->
                                log.warn(
                                        "skipped a file among the snapshots",
                                        "error",
                                        e.getMessage()));
        for (String name : snapshotter.deleteLeftOvers()) {
            log.info("found orphan defragmentation or snapshot file; deleting", "path", name);
        }
        return snapshotter;
    }

    /**
     * Creates the opener of the database, which is used again when the leader sends another
     * database.
     */
    public StoreOpener opener() {
        return opener;
    }

    // A new cluster

    private BootState startNew() {
        List<Member> members = initial.members();
        Member self = initial.self(members);
        initial.checkUrls(self);
        long clusterId = MemberIds.cluster(members.stream().map(Member::id).toList());
        refuseBootstrapped(self);
        Snapshotter snapshotter = snapshotter();
        Backend backend = openBackend();
        Wal wal = createWal(self.id(), clusterId);
        List<Entry> entries = MemberJson.firstEntries(members, 1);
        HardState state = new HardState(1, 0, entries.size());
        wal.save(state, entries);
        MemoryStorage storage = new MemoryStorage();
        storage.setHardState(state);
        storage.append(entries);
        Stores stores = opener.stores(backend, clusterId, self.id());
        log.info(
                "starting local member",
                "local-member-id",
                Ids.hex(self.id()),
                "cluster-id",
                Ids.hex(clusterId));
        return new BootState(
                self.id(),
                clusterId,
                storage,
                wal,
                snapshotter,
                stores,
                MembershipRecovery.ofDatabase(stores.cluster()),
                0,
                opener.synced(),
                List.of());
    }

    /**
     * Refuses to start if the cluster already knows this member. It must have lost its disk, and
     * has to be removed and added again.
     */
    private void refuseBootstrapped(Member self) {
        List<String> others = initial.othersUrls();
        if (others.isEmpty()) {
            return;
        }
        RemoteCluster.Found found = remote.find(others);
        if (found == null) {
            return;
        }
        for (Member member : found.members()) {
            if (member.id() == self.id() && member.started() && !member.clientUrls().isEmpty()) {
                throw new BootException(
                        Failure.Kind.DATA_MISSING,
                        "member "
                                + Ids.hex(self.id())
                                + " has already been bootstrapped: its data directory was lost",
                        "remove it from the cluster (etcdctl member remove), add it"
                                + " again (member add) and start it with"
                                + " --initial-cluster-state=existing");
            }
        }
    }

    private Wal createWal(long memberId, long clusterId) {
        byte[] metadata =
                Metadata.newBuilder()
                        .setNodeID(memberId)
                        .setClusterID(clusterId)
                        .build()
                        .toByteArray();
        Wal wal = Wal.create(disk, config.walPath(), metadata, opener.walOptions());
        opened.add(wal::close);
        return wal;
    }

    private Backend openBackend() {
        Backend backend = opener.backend();
        opened.add(backend::close);
        opener.defragmentIfWorthwhile(backend, log);
        return backend;
    }

    // Joining

    private BootState join() {
        initial.checkForJoining();
        List<String> others = initial.othersUrls();
        RemoteCluster.Found found = remote.findWith(config.cluster().initial().size(), others);
        if (found == null) {
            found = remote.findPatiently(others);
        }
        if (found == null) {
            throw new BootException(
                    "cannot fetch cluster info from peer urls: none of "
                            + String.join(", ", others)
                            + " answered; --initial-cluster-state=existing needs a running member");
        }
        requireCompatible(others);
        List<Member> members = initial.matched(found.members());
        Learners.requireAtMost(config.cluster().maxLearners(), members);
        Member self = initial.self(members);
        Snapshotter snapshotter = snapshotter();
        Backend backend = openBackend();
        Wal wal = createWal(self.id(), found.clusterId());
        Stores stores = opener.stores(backend, found.clusterId(), self.id());
        stores.cluster().assume(members);
        log.info(
                "starting local member",
                "local-member-id",
                Ids.hex(self.id()),
                "cluster-id",
                Ids.hex(found.clusterId()));
        return new BootState(
                self.id(),
                found.clusterId(),
                new MemoryStorage(),
                wal,
                snapshotter,
                stores,
                MembershipRecovery.ofDatabase(stores.cluster()),
                0,
                opener.synced(),
                members.stream().filter(m -> m.id() != self.id()).toList());
    }

    private void requireCompatible(List<String> peers) {
        String own = config.compatibility().version();
        boolean newerMembers = false;
        for (RemoteCluster.Versions versions : remote.versions(peers)) {
            int cluster = VersionNumbers.minor(versions.cluster());
            if (cluster > VersionNumbers.minor(own)) {
                throw new BootException(
                        "incompatible with current running cluster: its version is "
                                + versions.cluster()
                                + ", this member's is "
                                + own);
            }
            newerMembers |= cluster > 0 && VersionNumbers.minor(versions.server()) > cluster;
        }
        // The answer needs a quorum, which may be waiting for this member. So ask only on
        // suspicion.
        if (newerMembers && remote.isDowngrading(peers)) {
            throw new BootException(
                    "incompatible with current running cluster: it is being downgraded; finish or cancel that first");
        }
    }
}
