package io.jarnetes.etcd.ctl.etcdutl;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.backend.View;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import io.jarnetes.etcd.storage.disk.OpenMode;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberIds;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.V2Membership;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.v2store.V2Store;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalContents;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Copies the data directory of a member, but not its membership: the copy belongs to a new member,
 * alone in a cluster of its own, so it can't join the old cluster by accident. It is started with
 * {@code --force-new-cluster}, like a copy that upstream's {@code backup} makes.
 *
 * <p>The log is read without a lock, so the member may run. Only its db can't be copied then.
 */
public final class Backup {
    private static final String NAME = "etcdctl-v2-backup";
    private static final String PEER_URL = "http://use-flag--force-new-cluster:2080";
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final byte[] FIRST = new byte[0];

    /**
     * What to copy, and where to.
     *
     * @param walDir the member's WAL directory; empty for the default one
     * @param backupWalDir the copy's WAL directory, also empty for the default one
     * @param withV3 whether to copy the keys of API v3; otherwise the copy has none
     */
    public record Plan(
            Path dataDir,
            Optional<Path> walDir,
            Path backupDir,
            Optional<Path> backupWalDir,
            boolean withV3) {
        private static Path snapDir(Path dataDir) {
            return dataDir.resolve("member").resolve("snap");
        }

        private static Path log(Path dataDir, Optional<Path> own) {
            return own.orElseGet(() -> dataDir.resolve("member").resolve("wal"));
        }
    }

    private final Disk disk = Disk.real();
    private final Plan plan;
    private final Log log;
    private final Path source;
    private final Path target;
    private final Member member;

    private Backup(Plan plan, Log log) {
        this.plan = plan;
        this.log = log;
        this.source = Plan.snapDir(plan.dataDir());
        this.target = Plan.snapDir(plan.backupDir());
        this.member =
                Member.create(
                        NAME,
                        List.of(PEER_URL),
                        // A random token, so that copies of several members can't be mistaken for
                        // one cluster.
                        UUID.randomUUID().toString(),
                        OptionalLong.empty(),
                        false);
    }

    /**
     * Makes the copy.
     *
     * @throws ExitException if the directory can't be read, or the copy's directory already exists
     */
    public static void run(Plan plan, Log log) {
        EtcdutlProgram.onDisk(() -> new Backup(plan, log).run());
    }

    private void run() {
        Path from = Plan.log(plan.dataDir(), plan.walDir());
        Path to = Plan.log(plan.backupDir(), plan.backupWalDir());
        if (!Wal.exists(disk, from)) {
            throw new ExitException(
                    from + " contains no write-ahead log; name its directory with --wal-dir");
        }
        if (Files.exists(target) && !disk.list(target).isEmpty()) {
            throw new ExitException(
                    target + " is not empty; choose a new directory for the backup");
        }
        if (Wal.exists(disk, to)) {
            throw new ExitException(
                    to + " already contains a write-ahead log; choose another directory");
        }
        disk.createDirectories(target);
        if (plan.withV3()) {
            // This comes first, so that a running member's lock leaves the target empty for a
            // retry.
            copy(source.resolve("db"), target.resolve("db"));
        }
        WalSnapshot begin = snapshot(Wal.validSnapshots(disk, from));
        WalContents contents = Wal.read(disk, from, begin);
        database(contents.hardState());
        disk.createDirectories(Objects.requireNonNull(to.toAbsolutePath().getParent()));
        try (Wal copy = Wal.create(disk, to, metadata(), WalOptions.DEFAULTS)) {
            BackupEntries entries =
                    new BackupEntries(plan.withV3(), begin.index() == 0 ? member : null);
            copy.save(contents.hardState(), entries.translated(contents.entries()));
            copy.saveSnapshot(begin);
            log.info(
                    "saved backup",
                    "data-dir",
                    plan.dataDir(),
                    "backup-dir",
                    plan.backupDir(),
                    "entries",
                    contents.entries().size(),
                    "ignored-entries",
                    entries.ignored());
        }
    }

    private byte[] metadata() {
        return Metadata.newBuilder()
                .setNodeID(member.id())
                .setClusterID(clusterId())
                .build()
                .toByteArray();
    }

    private long clusterId() {
        return MemberIds.cluster(List.of(member.id()));
    }

    /** Copies the newest .snap file with the copy's member; returns where its log begins. */
    private WalSnapshot snapshot(List<WalSnapshot> recorded) {
        ConfState alone =
                new ConfState(List.of(member.id()), List.of(), List.of(), List.of(), false);
        Optional<Snapshot> newest = new Snapshotter(disk, source).loadNewestAvailable(recorded);
        if (newest.isEmpty()) {
            // Members of 3.7 write no .snap files.
            return recorded.stream()
                    .max(Comparator.comparingLong(WalSnapshot::index))
                    .filter(last -> last.index() > 0)
                    .map(last -> new WalSnapshot(last.index(), last.term(), alone))
                    .orElse(WalSnapshot.BEGINNING);
        }
        SnapshotMetadata known = newest.get().metadata();
        new Snapshotter(disk, target)
                .save(
                        new Snapshot(
                                keys(newest.get().data()),
                                new SnapshotMetadata(alone, known.index(), known.term())));
        return new WalSnapshot(known.index(), known.term(), alone);
    }

    /** The v2 store with the copy's member instead of the old ones. */
    private byte[] keys(byte[] saved) {
        V2Store store = V2Snapshot.newStore();
        store.recover(saved);
        V2Snapshot before = V2Snapshot.of(store);
        for (Member old : before.members()) {
            store.delete("/0/members/" + Long.toHexString(old.id()), true, true);
        }
        for (long id : before.removed()) {
            store.delete("/0/removed_members/" + Long.toHexString(id), true, true);
        }
        new V2Membership(store)
                .change(
                        new ConfChange(
                                0,
                                ConfChangeType.ADD_NODE,
                                member.id(),
                                MemberJson.encode(member)));
        return store.save();
    }

    private void database(HardState state) {
        Path copy = target.resolve("db");
        try (Backend backend =
                Backend.open(disk, copy, Options.DEFAULTS, BackendOptions.defaults())) {
            for (Bucket bucket : List.of(Bucket.MEMBERS, Bucket.MEMBERS_REMOVED, Bucket.CLUSTER)) {
                clear(backend, bucket);
            }
            RaftCluster.open(backend, clusterId(), member.id(), 1).addMember(member);
            if (!plan.withV3()) {
                // Marks all entries as applied: those for v3 aren't in the log any more.
                backend.put(
                        Bucket.META, Meta.key(Meta.CONSISTENT_INDEX), Meta.bytes(state.commit()));
                backend.put(Bucket.META, Meta.key(Meta.TERM), Meta.bytes(state.term()));
            }
            backend.commit();
        }
    }

    static void clear(Backend backend, Bucket bucket) {
        List<byte[]> keys = new ArrayList<>();
        try (View view = backend.view()) {
            view.scan(bucket, FIRST, null, (key, value) -> keys.add(key));
        }
        keys.forEach(key -> backend.delete(bucket, key));
    }

    private void copy(Path from, Path to) {
        Options reading = Options.DEFAULTS.withReadOnly(true).withLockTimeout(PATIENCE);
        try (Backend backend = Backend.open(disk, from, reading, BackendOptions.defaults());
                Backend.Snapshot snapshot = backend.snapshot()) {
            // Keys may be secrets: the disk makes files that only their owner reads.
            disk.open(to, OpenMode.CREATE_NEW).close();
            try (FileChannel file = FileChannel.open(to, StandardOpenOption.WRITE)) {
                snapshot.writeTo(file);
                file.force(true);
            }
        } catch (FileLockedException e) {
            throw new ExitException(
                    ExitException.ERROR,
                    "timed out waiting to acquire lock on "
                            + from
                            + ": stop the member, or use `etcdctl snapshot save` while it runs",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + to, e);
        }
    }
}
