package io.jarnetes.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Writes a history into a member's files, and stops as in a crash. In a cluster of three, the WAL
 * also gets entries that a later leader overwrites, and ends with some that are never committed.
 */
final class CrashedMember {
    private final RandomGenerator random;
    private final KnownHistory history;
    private final Backend backend;
    private final Wal wal;
    private final Lessor lessor;
    private final Mvcc store;
    private final int voters;
    private long term = 1;
    private long index;

    private CrashedMember(RandomGenerator random, Backend backend, Wal wal) {
        this.random = random;
        this.backend = backend;
        this.wal = wal;
        history = new KnownHistory(random);
        lessor = Lessor.open(backend, 1, () -> 0);
        store = Mvcc.open(backend, lessor);
        voters = random.nextInt(3) == 0 ? 1 : 3;
    }

    /** Writes {@code snap/db} and {@code wal} into the folder. */
    static KnownHistory write(Path member, int requests, RandomGenerator random)
            throws IOException {
        Path db = Files.createDirectories(member.resolve("snap")).resolve("db");
        Options options =
                Options.DEFAULTS
                        .withSizes(4096, 0, 1 << 20)
                        .withNoSync(true)
                        .withFreelistSync(random.nextBoolean());
        byte[] metadata = Metadata.newBuilder().setNodeID(1).setClusterID(1).build().toByteArray();
        Backend backend = Backend.open(Disk.real(), db, options, BackendOptions.defaults());
        try (Wal wal =
                Wal.create(
                        Disk.real(),
                        member.resolve("wal"),
                        metadata,
                        new WalOptions(1 << 15, true))) {
            CrashedMember writer = new CrashedMember(random, backend, wal);
            writer.bootstrap();
            writer.run(requests);
            return writer.history;
        } finally {
            backend.closeWithoutCommit();
        }
    }

    private void bootstrap() {
        List<Member> members = LongStream.rangeClosed(1, voters).mapToObj(Member::new).toList();
        members.forEach(RaftCluster.open(backend, 1, 1, 1)::addMember);
        index = voters;
        wal.save(new HardState(term, 1, index), MemberJson.firstEntries(members, term));
        backend.applied(index, term);
        backend.commit();
    }

    private void run(int requests) {
        for (int i = 0; i < requests; i++) {
            if (random.nextInt(25) == 0) {
                logUncommitted();
                term++;
                apply(new byte[0]);
            }
            apply(history.next().toByteArray());
            // Small steps let the crash fall into a compaction.
            store.compactStep(20);
            if (random.nextInt(5) == 0) {
                backend.commit();
            }
            if (random.nextInt(600) == 0) {
                backend.defrag();
            }
        }
        logUncommitted();
        assertThat(store.revision()).isEqualTo(history.revision());
    }

    /** As in etcd, an entry's commit index reaches the WAL with the next entry. */
    private void apply(byte[] request) {
        List<Entry> entry = List.of(new Entry(EntryType.NORMAL, term, index + 1, request));
        wal.save(new HardState(term, 1, index), entry);
        index++;
        new LogReplay(entry, index).applyTo(backend, store, lessor);
    }

    private void logUncommitted() {
        int count = voters == 1 ? 0 : random.nextInt(4);
        for (int i = 1; i <= count; i++) {
            byte[] request = history.neverApplied().toByteArray();
            wal.save(
                    new HardState(term, 1, index),
                    List.of(new Entry(EntryType.NORMAL, term, index + i, request)));
        }
    }
}
