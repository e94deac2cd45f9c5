package io.jarnetes.backup.snapshot;

import static io.jarnetes.cluster.members.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.components.CommandLines.Member;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.members.OneCluster;
import io.jarnetes.cluster.members.ReplacedData;
import io.jarnetes.etcd.ctl.etcdutl.EtcdutlProgram;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.launcher.Commands;
import io.jarnetes.os.Folders;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing listens at the URLs here: only the members' folders are read. */
@SuppressWarnings("NullAway.Init") // set before each test
class OneClusterTest {
    private static final List<String> URLS =
            List.of("https://127.0.0.1:1", "https://127.0.0.1:2", "https://127.0.0.1:3");

    @TempDir Path dir;
    private Path snapshot;
    private OneCluster cluster;
    private final ReplacedData replaced = new ReplacedData();

    @BeforeEach
    void save() {
        snapshot = put(dir.resolve("snapshot.db"), "uid", "one");
        cluster = cluster(URLS);
    }

    private OneCluster cluster(List<String> urls) {
        return new OneCluster(
                dir,
                Policy.USUAL,
                () ->
                        IntStream.range(0, urls.size())
                                .mapToObj(i -> member("etcd-" + (i + 1), urls.get(i)))
                                .toList());
    }

    private Member member(String name, String peerUrl) {
        return new Member(name, dir.resolve(name), "", peerUrl);
    }

    private Member member(String name) {
        return member(name, "");
    }

    private void restoreAlone(int member, String... flags) throws Exception {
        Path folder = dir.resolve("etcd-" + member);
        if (Files.exists(folder)) {
            Folders.delete(folder);
        }
        List<String> words = new ArrayList<>(List.of(flags));
        words.addAll(
                0,
                List.of(
                        "snapshot",
                        "restore",
                        snapshot.toString(),
                        "--skip-hash-check",
                        "--data-dir=" + folder));
        Commands.Result result = Commands.run(new EtcdutlProgram(), words.toArray(String[]::new));
        assertThat(result.status()).as(result.output()).isZero();
    }

    private void restore(long bump, int... members) throws Exception {
        for (int member : members) {
            restoreAlone(
                    member,
                    "--name=etcd-" + member,
                    "--initial-advertise-peer-urls=" + URLS.get(member - 1),
                    "--initial-cluster=etcd-1=%s,etcd-2=%s,etcd-3=%s".formatted(URLS.toArray()),
                    "--bump-revision=" + bump,
                    "--mark-compacted=" + (bump > 0));
        }
    }

    private void run(String value, int... members) {
        for (int member : members) {
            put(dir.resolve("etcd-" + member + "/member/snap/db"), "key", value);
        }
    }

    /** Makes the members of a cluster that was never restored. */
    private void startNew() throws Exception {
        restore(0, 1, 2, 3);
        run("first", 1, 2, 3);
        for (String name : List.of("etcd-1", "etcd-2", "etcd-3")) {
            Files.delete(dir.resolve(name + "/member/snap/0000000000000001-0000000000000003.snap"));
        }
    }

    private void refused(String why) {
        assertThatThrownBy(cluster::checkAll)
                .hasMessageContainingAll(why, "`jarnetes snapshot restore FILE --data-dir ")
                .extracting(error -> Failure.of(error).kind())
                .isEqualTo(Failure.Kind.SPLIT);
    }

    @Test
    void membersThatWereRestoredOneByOneAreRefusedUnlessThereIsOnlyOne() throws Exception {
        restoreAlone(1);
        cluster(URLS.subList(0, 1)).checkAll();
        refused("none is in etcd-2 and etcd-3");
        restoreAlone(2);
        restoreAlone(3);
        refused("the same member ID");
        restore(0, 2, 3);
        refused("different cluster IDs");
    }

    @Test
    void aRestoreNeedsOneSnapshotAndThePeerUrlsOfUp() throws Exception {
        restore(0, 1, 2, 3);
        cluster.checkAll();
        assertThatThrownBy(cluster(URLS.reversed())::checkAll)
                .hasMessageContaining("other peer URLs");
        put(snapshot, "later", "write");
        restore(0, 3);
        refused("weren't restored from the same snapshot");
    }

    @Test
    void equalIdsAreNotEnough() throws Exception {
        startNew();
        run("ahead", 1, 2);
        cluster.checkAll();
        run("another cluster's", 3);
        refused("etcd-1 and etcd-3 have the data of different clusters");
        restore(0, 3);
        refused("etcd-1 and etcd-3 have the data of different clusters");
    }

    @Test
    void replacedFoldersDoNotOutvoteARunningMember() throws Exception {
        startNew();
        restore(0, 2, 3);
        Path locked = MemberData.database(dir.resolve("etcd-1"));
        try (Db _ = Db.open(Disk.real(), locked, Options.DEFAULTS)) {
            assertThat(survivor()).hasFileName("etcd-1");
        }
    }

    private Path survivor() {
        List<Member> members = List.of(member("etcd-1"), member("etcd-2"), member("etcd-3"));
        try (TemporaryFolder temporary = new TemporaryFolder(Map.of());
                PrintStream warnings = new PrintStream(OutputStream.nullOutputStream())) {
            return Survivors.newest(
                    dir,
                    members,
                    temporary,
                    new Invocation(
                            List.of(), Map.of(), warnings, warnings, new CompletableFuture<>()));
        }
    }

    @Test
    void swappedFoldersAreNamed() throws Exception {
        startNew();
        Files.move(dir.resolve("etcd-2"), dir.resolve("aside"));
        Files.move(dir.resolve("etcd-3"), dir.resolve("etcd-2"));
        Files.move(dir.resolve("aside"), dir.resolve("etcd-3"));
        refused("the folder of etcd-2 has the data of etcd-3");
    }

    @Test
    void onlyAMajorityThatHasRunCanDoWithoutAMember() throws Exception {
        startNew();
        Folders.delete(dir.resolve("etcd-3"));
        cluster.checkAll();
        Folders.delete(dir.resolve("etcd-2"));
        refused("none is in etcd-2 and etcd-3");
        restore(0, 1, 2);
        refused("none is in etcd-3");
    }

    @Test
    void theFirstStartAfterARestoreMayBeKilled() throws Exception {
        restore(1000, 1, 2, 3);
        run("first", 1, 3);
        replaced.accept(cluster.checkAll());
        assertThat(replaced.mayRejoin(member("etcd-2"))).isTrue();
    }

    @Test
    void aMemberRejoinsOnlyWithItsOwnData() throws Exception {
        startNew();
        runAndEnd("etcd-1");
        run("later", 1);
        assertThat(replaced.mayRejoin(member("etcd-1"))).isTrue();
        restore(0, 1, 2);
        assertThat(replaced.mayRejoin(member("etcd-1"))).isFalse();
        assertThat(replaced.mayRejoin(member("etcd-2"))).isFalse();
    }

    private void runAndEnd(String name) {
        replaced.running(name, dir.resolve(name));
        replaced.ended(name);
    }

    private Path database(int member) {
        return MemberData.database(dir.resolve("etcd-" + member));
    }

    /** Lets members apply entries up to this index. */
    private void advance(long index, int... members) {
        for (int member : members) {
            try (Backend database =
                    Backend.open(
                            Disk.real(),
                            database(member),
                            Options.DEFAULTS,
                            BackendOptions.defaults())) {
                database.applied(index, 2);
                database.commit();
            }
        }
    }

    @Test
    void onlyOtherDataCountsAsAChange() throws Exception {
        startNew();
        byte[] old = Files.readAllBytes(database(1));
        replaced.running("etcd-1", dir.resolve("etcd-1"));
        run("later", 1);
        advance(9, 1);
        replaced.ended("etcd-1");
        assertThat(replaced.hasChanged(member("etcd-1"))).isFalse();
        assertThat(replaced.mayRejoin(member("etcd-1"))).isTrue();

        Files.write(database(1), old);
        assertThat(replaced.hasChanged(member("etcd-1"))).isTrue();
        assertThat(replaced.mayRejoin(member("etcd-1"))).isFalse();
    }

    @Test
    void aFolderThatWasReplacedUnderARunningMemberIsAChange() throws Exception {
        startNew();
        replaced.running("etcd-1", dir.resolve("etcd-1"));
        Files.move(dir.resolve("etcd-1"), dir.resolve("aside"));
        assertThat(replaced.hasChanged(member("etcd-1"))).isFalse();
        restore(1000, 1);
        replaced.ended("etcd-1");
        assertThat(replaced.hasChanged(member("etcd-1"))).isTrue();
    }

    @Test
    void aMajorityMustHaveTheCommittedEntries() throws Exception {
        startNew();
        advance(9, 1);
        refused("etcd-2 and etcd-3 lack committed writes");
        advance(9, 2);
        cluster.checkAll();
    }

    @Test
    void aRestoredDatabaseFitsOnlyItsOwnWal() throws Exception {
        restore(0, 1);
        restoreAlone(2);
        Path folder = dir.resolve("etcd-1");
        assertThat(MemberData.read(folder).orElseThrow().hasForeignWal(folder)).isFalse();
        Files.write(database(1), Files.readAllBytes(database(2)));
        assertThat(MemberData.read(folder).orElseThrow().hasForeignWal(folder)).isTrue();
        assertThat(DataSources.damage(folder).orElseThrow()).contains("needs the whole folder");
    }

    @Test
    void emptyMembersBeginNoClusterBesideDamagedOrRemovedOnes() throws Exception {
        startNew();
        Folders.delete(dir.resolve("etcd-2"));
        Folders.delete(dir.resolve("etcd-3"));
        Files.move(dir.resolve("etcd-1"), dir.resolve("etcd-4"));
        refused("etcd-4 has data, but none is in etcd-1 and");
        Files.move(dir.resolve("etcd-4"), dir.resolve("etcd-1"));
        Files.writeString(dir.resolve("etcd-1/member/snap/db"), "damaged");
        refused("etcd-1 has data, but none is in etcd-2 and");
    }

    @Test
    void aSnapshotLeavesOutAMemberThatDisagreesWithMost() throws Exception {
        startNew();
        restoreAlone(1);
        assertThat(survivor()).hasFileName("etcd-2");
        Folders.delete(dir.resolve("etcd-2"));
        assertThatThrownBy(this::survivor).hasMessageContaining("no majority");
    }
}
