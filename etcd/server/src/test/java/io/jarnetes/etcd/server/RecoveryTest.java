package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static io.jarnetes.etcd.raft.message.ConfChangeType.ADD_LEARNER_NODE;
import static io.jarnetes.etcd.raft.message.ConfChangeType.ADD_NODE;
import static io.jarnetes.etcd.raft.message.ConfChangeType.REMOVE_NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A single member restarts after refused changes, and with files that a start has to repair. */
class RecoveryTest {
    private static final int RARELY = 10_000;

    @TempDir private Path dir;

    @SuppressWarnings("NullAway.Init") // Every test begins with start().
    private TestCluster cluster;

    private void start(Compatibility version, int snapshotCount) throws Exception {
        var storage =
                new EtcdConfig.Storage(
                        snapshotCount,
                        1,
                        5,
                        5,
                        0,
                        null,
                        Duration.ofMillis(100),
                        100,
                        100,
                        Duration.ofMillis(10),
                        false);
        cluster =
                new TestCluster(
                        dir, 1, "http", c -> c.withCompatibility(version).withStorage(storage));
        cluster.startAll();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private EtcdMember member() {
        return cluster.server(0).member();
    }

    private void put(int count) {
        var kv = cluster.client().kv();
        for (int i = 0; i < count; i++) {
            await(kv.put(Keys.utf8("key"), new byte[100]));
        }
    }

    private void change(ConfChangeType type, long id, byte[] context) throws Exception {
        member().configure(type, id, context).get(20, TimeUnit.SECONDS);
    }

    private void add(long id, boolean learner) throws Exception {
        Member added = new Member(id, "", List.of("http://127.0.0.1:" + id), List.of(), learner);
        change(learner ? ADD_LEARNER_NODE : ADD_NODE, id, MemberJson.encode(added));
    }

    private void restartWithMaxLearners(int limit) throws Exception {
        cluster.stop(0);
        cluster.configure(
                0,
                c ->
                        c.withCluster(
                                new EtcdConfig.Cluster(
                                        c.cluster().initial(), false, "test", true, false, limit)));
        cluster.start(0);
    }

    /** Checks raft's configuration, the database and the data of the next snapshot. */
    private void requireOnlyLearner(long id) throws Exception {
        put(1);
        ConfState conf = member().raftStatus().get().confState();
        assertThat(conf.voters()).containsExactly(member().memberId());
        assertThat(conf.learners()).containsExactly(id);
        List<Member> members = member().stores().cluster().members();
        assertThat(members).hasSize(2).filteredOn(Member::learner).map(Member::id).containsOnly(id);
        byte[] saved = member().onApply(stores -> stores.snapshotJson()).get();
        assertThat(V2Snapshot.decode(saved).members()).isEqualTo(members);
    }

    @ParameterizedTest
    @EnumSource(names = {"V3_5", "V3_6"})
    void refusedChangesStayRefused(Compatibility version) throws Exception {
        start(version, RARELY);
        add(1, true);
        change(REMOVE_NODE, 1, new byte[0]);
        assertThatThrownBy(() -> add(1, false)).hasMessageContaining("ID removed");
        assertThatThrownBy(() -> change(ADD_NODE, 2, MemberJson.encodeContext(new Member(2), true)))
                .hasMessageContaining("ID not found");
        add(2, true);
        assertThatThrownBy(() -> add(2, false)).hasMessageContaining("ID exists");
        assertThatThrownBy(() -> add(3, true)).hasMessageContaining("too many learner");
        restartWithMaxLearners(2);
        requireOnlyLearner(2);
    }

    @Test
    void aLowerLimitDoesNotUndoAnAddition() throws Exception {
        start(Compatibility.V3_5, RARELY);
        restartWithMaxLearners(2);
        add(1, true);
        add(2, true);
        change(REMOVE_NODE, 1, new byte[0]);
        restartWithMaxLearners(1);
        requireOnlyLearner(2);
    }

    /**
     * An earlier version took refused additions as made when it replayed them. Its snapshots then
     * had them as voters, and its next start gave the learner a vote in the database, too.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void votesThatAnEarlierVersionGaveAreTakenBack(boolean inDatabase) throws Exception {
        start(Compatibility.V3_6, 1);
        long self = member().memberId();
        add(1, true);
        change(REMOVE_NODE, 1, new byte[0]);
        add(2, true);
        put(3);
        cluster.stop(0);
        Path snap = cluster.config(0).snapPath();
        Snapshotter files = new Snapshotter(Disk.real(), snap);
        Snapshot right = files.load().orElseThrow();
        SnapshotMetadata at = right.metadata();
        ConfState wrong = ConfState.ofVoters(List.of(1L, 2L, self));
        files.save(new Snapshot(right.data(), new SnapshotMetadata(wrong, at.index(), at.term())));
        if (inDatabase) {
            try (Backend db =
                    Backend.open(
                            Disk.real(),
                            snap.resolve("db"),
                            Options.DEFAULTS,
                            BackendOptions.defaults())) {
                RaftCluster.open(db, 0, 0, 1).promoteMember(2);
            }
        }
        cluster.start(0);
        requireOnlyLearner(2);
    }

    private static Path newest(Path directory, String ending) throws Exception {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(f -> f.toString().endsWith(ending)).sorted().toList().getLast();
        }
    }

    private void putV2() throws Exception {
        member().propose(Request.newBuilder().setMethod("PUT").setPath("/1/a").setVal("b")).get();
    }

    @Test
    void v2KeysOutliveABrokenSnapshotFile() throws Exception {
        start(Compatibility.V3_5, 3);
        putV2();
        put(8);
        cluster.stop(0);
        Path snap = cluster.config(0).snapPath();
        Path broken = newest(snap, ".snap");
        Files.writeString(broken, "half");
        Files.createDirectories(snap.resolve("unreadable.snap"));
        Files.createDirectories(snap.resolve("tmp/not-empty"));
        cluster.start(0);
        assertThat(Objects.requireNonNull(member().stores().v2()).get("/1/a", false).node().value())
                .isEqualTo("b");
        assertThat(Path.of(broken + ".broken")).exists();
        assertThat(cluster.log(0)).contains(String.valueOf(broken.getFileName()));
    }

    private void loseTheEndOfTheLog() throws Exception {
        put(50);
        cluster.stop(0);
        Path segment = newest(cluster.config(0).walPath(), ".wal");
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.setLength(3000);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V3_5", "V3_6"})
    void aDatabaseThatIsAheadOfTheLogIsContinued(Compatibility version) throws Exception {
        start(version, RARELY);
        add(2, true);
        loseTheEndOfTheLog();
        cluster.start(0);
        requireOnlyLearner(2);
        cluster.stop(0);
        cluster.start(0);
        assertThat(member().stores().mvcc().revision()).isEqualTo(52);
        assertThat(cluster.log(0)).containsOnlyOnce("the write-ahead log has lost entries");
    }

    @Test
    void aDatabaseCannotStandInForEntriesWithV2Keys() throws Exception {
        start(Compatibility.V3_5, RARELY);
        putV2();
        loseTheEndOfTheLog();
        assertThatThrownBy(() -> cluster.start(0)).hasMessageContaining("the log has lost entries");
    }
}
