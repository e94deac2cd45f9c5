package io.jarnetes.etcd.ctl.etcdutl;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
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
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberIds;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Creates a new cluster's data directory from a snapshot: the db with the new members, and a log
 * and a .snap file that begin after the entries that add these members.
 */
final class SnapshotRestore {
    private static final long TERM = 1;
    private static final byte[] FIRST = new byte[0];

    private final Disk disk = Disk.real();
    private final RestorePlan plan;
    private final long mapBytes;
    private final Log log;

    SnapshotRestore(RestorePlan plan, long mapBytes, Log log) {
        this.plan = plan;
        this.mapBytes = mapBytes;
        this.log = log;
    }

    void run() {
        PeerUrls.verify(plan.name(), plan.peerUrls(), plan.cluster());
        requireNewDirectories();
        say("restoring snapshot");
        new SnapshotCopy(disk, plan).run();
        List<Member> members = members();
        try (Backend backend =
                Backend.open(disk, plan.database(), Options.DEFAULTS, BackendOptions.defaults())) {
            trim(backend);
            if (plan.revisionBump() != 0) {
                bump(backend);
            }
            RaftCluster cluster =
                    RaftCluster.open(backend, clusterId(members), self(members).id(), 1);
            for (Member member : members) {
                cluster.addMember(member);
                log.info(
                        "added member",
                        "cluster-id",
                        Long.toHexString(clusterId(members)),
                        "local-member-id",
                        "0",
                        "added-peer-id",
                        Long.toHexString(member.id()),
                        "added-peer-peer-urls",
                        member.peerUrls());
            }
            backend.commit();
            saveLog(members);
            // Write the index directly instead of calling applied(), because it goes back here.
            put(backend, Meta.CONSISTENT_INDEX, members.size());
            put(backend, Meta.TERM, TERM);
            backend.commit();
        }
        say("restored snapshot");
    }

    private void say(String what) {
        log.info(
                what,
                "path",
                plan.snapshot(),
                "wal-dir",
                plan.walDir(),
                "data-dir",
                plan.dataDir(),
                "snap-dir",
                plan.snapDir(),
                "initial-memory-map-size",
                mapBytes);
    }

    private void requireNewDirectories() {
        if (Files.exists(plan.dataDir())
                && !(Files.isDirectory(plan.dataDir()) && disk.list(plan.dataDir()).isEmpty())) {
            throw new ExitException(
                    "data-dir \"" + plan.dataDir() + "\" not empty or could not be read");
        }
        if (plan.ownWalDir() && Files.exists(plan.walDir())) {
            throw new ExitException("wal-dir \"" + plan.walDir() + "\" exists");
        }
    }

    private List<Member> members() {
        List<Member> members = new ArrayList<>();
        plan.cluster()
                .forEach((name, urls) ->
                        members.add(
                                Member.create(
                                        name, urls, plan.token(), OptionalLong.empty(), false)));
        members.sort(Comparator.comparing(Member::id, Long::compareUnsigned));
        return members;
    }

    private Member self(List<Member> members) {
        return members.stream()
                .filter(member -> member.name().equals(plan.name()))
                .findFirst()
                .orElseThrow();
    }

    private static long clusterId(List<Member> members) {
        return MemberIds.cluster(members.stream().map(Member::id).toList());
    }

    /** Removes the members of the old cluster. */
    private void trim(Backend backend) {
        log.info("Trimming membership information from the backend...");
        Backup.clear(backend, Bucket.MEMBERS);
        Backup.clear(backend, Bucket.MEMBERS_REMOVED);
        backend.commit();
    }

    /**
     * Raises the revision, so that clients that have seen later revisions than the snapshot's get
     * the error that these are compacted.
     */
    private void bump(Backend backend) {
        long[] latest = new long[1];
        try (View view = backend.view()) {
            view.scan(
                    Bucket.KEY,
                    FIRST,
                    null,
                    (key, value) -> {
                        latest[0] = SnapshotStatus.revision(key);
                        return true;
                    });
        }
        long bumped = latest[0] + plan.revisionBump();
        log.info(
                "bumping latest revision",
                "latest-revision",
                latest[0],
                "bump-amount",
                plan.revisionBump(),
                "new-latest-revision",
                bumped);
        backend.put(Bucket.KEY, revision(bumped), new byte[0]);
        log.info("marking revision compacted", "revision", bumped);
        backend.put(Bucket.META, Meta.key(Meta.SCHEDULED_COMPACT_REV), revision(bumped));
        backend.commit();
    }

    /** The key of a revision: main revision, '_', sub-revision 0. */
    private static byte[] revision(long main) {
        return ByteBuffer.allocate(2 * Long.BYTES + 1)
                .putLong(main)
                .put((byte) '_')
                .putLong(0)
                .array();
    }

    private static void put(Backend backend, String name, long value) {
        backend.put(Bucket.META, Meta.key(name), Meta.bytes(value));
    }

    private void saveLog(List<Member> members) {
        List<Entry> entries = MemberJson.firstEntries(members, TERM);
        ConfState state =
                new ConfState(
                        members.stream().map(Member::id).toList(),
                        List.of(),
                        List.of(),
                        List.of(),
                        false);
        long index = entries.size();
        disk.createDirectories(Objects.requireNonNull(plan.walDir().toAbsolutePath().getParent()));
        try (Wal wal = Wal.create(disk, plan.walDir(), metadata(members), WalOptions.DEFAULTS)) {
            wal.save(new HardState(TERM, members.getFirst().id(), index), entries);
            new Snapshotter(disk, plan.snapDir())
                    .save(
                            new Snapshot(
                                    V2Snapshot.of(members, Set.of(), null).encode(),
                                    new SnapshotMetadata(state, index, TERM)));
            wal.saveSnapshot(new WalSnapshot(index, TERM, state));
        }
    }

    private byte[] metadata(List<Member> members) {
        return Metadata.newBuilder()
                .setNodeID(self(members).id())
                .setClusterID(clusterId(members))
                .build()
                .toByteArray();
    }
}
