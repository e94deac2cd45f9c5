package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.snapshot.SnapshotFile;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.launcher.cli.LogsCommand;
import io.jarnetes.launcher.cli.SnapshotCommand;
import io.jarnetes.launcher.cli.UpCommand;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** etcd's runtime reconfiguration under {@code up}. */
@Tag("kubernetes")
class MembersTest {

    record Change(String name, int members, ThrowingConsumer<MemberLab> steps) {}

    private static final List<Change> CHANGES =
            List.of(
                    new Change("leader", 3, MembersTest::replaceTheLeader),
                    new Change("crashes", 3, MembersTest::replaceWithCrashes),
                    new Change("lost", 3, MembersTest::loseAFolder),
                    new Change("scale", 1, MembersTest::growAndShrink),
                    new Change("second", 1, MembersTest::addWithoutAQuorum),
                    new Change("learner", 1, MembersTest::promoteWithCrashes),
                    new Change("last", 1, MembersTest::crashWhileTheLeaderOfTwoLeaves),
                    new Change("records", 1, MembersTest::loseTheRecordsAndThenAllData),
                    new Change("typo", 1, MembersTest::loseTheQuorumToATypo));

    static Stream<Named<Change>> changes() {
        return Cases.of(CHANGES.stream().map(each -> Named.of(each.name(), each)));
    }

    @CaseTest
    @MethodSource
    void changes(Change change, @TempDir Path home) throws Throwable {
        try (MemberLab lab = new MemberLab(home, change.members())) {
            lab.write();
            change.steps().accept(lab);
        }
    }

    private static void replaceTheLeader(MemberLab lab) throws Exception {
        lab.change("remove " + lab.makeLeader("etcd-1"));
        lab.write();
        lab.add("etcd-1", "");
        lab.followAdvice("etcd-1", "old member's data");
        lab.expect("etcd-1", "etcd-2", "etcd-3");

        String url = MemberLab.freeUrl();
        lab.change("update " + lab.id("etcd-2") + " --peer-urls=" + url);
        lab.await("restarted etcd-2 at " + url);
        lab.member("cut", "etcd-3");
        lab.write();
        lab.change("remove " + lab.id("etcd-3"));
        lab.await("etcd-3 was removed");
        lab.expect("etcd-1", "etcd-2");
    }

    private static void replaceWithCrashes(MemberLab lab) throws Exception {
        String url = lab.listed("etcd-3", MemberLab.PEER_URL);
        lab.member("stop", "etcd-3");
        lab.change("remove " + lab.id("etcd-3"));
        lab.crash();
        lab.expect("etcd-1", "etcd-2");
        Folders.delete(lab.data().resolve("etcd-3"));
        lab.change("add etcd-3 --peer-urls=" + url);
        // As if the kill had come before up's own record.
        Files.delete(lab.data().resolve("jarnetes.state"));
        lab.crash();
        lab.expect("etcd-1", "etcd-2", "etcd-3");
    }

    private static void loseAFolder(MemberLab lab) throws Exception {
        lab.expect("etcd-1", "etcd-2", "etcd-3");
        lab.member("kill", "etcd-2");
        Folders.delete(lab.data().resolve("etcd-2"));
        lab.write();
        lab.crashAndAwaitReady();
        lab.followAdvice("etcd-2", "has lost its data");
        lab.expect("etcd-1", "etcd-2", "etcd-3");
    }

    /** The API server and the console go on, although the only member that they knew leaves. */
    private static void growAndShrink(MemberLab lab) throws Exception {
        lab.awaitConsole("state", "\"status\":\"ok\"");
        for (String name : List.of("etcd-2", "etcd-3", "etcd-5", "etcd-9")) {
            lab.add(name, "");
            assertThat(lab.member("start", name)).contains(lab.listed(name, MemberLab.CLIENT_URL));
            lab.write();
        }
        lab.expect("etcd-1", "etcd-2", "etcd-3", "etcd-5", "etcd-9");
        for (String name : List.of("etcd-1", "etcd-3", "etcd-9", "etcd-2")) {
            lab.change("remove " + lab.id(name));
            lab.await(name + " was removed");
            lab.write();
        }
        lab.expect("etcd-5");
        lab.awaitConsole("raft", "\"leader\":\"etcd-5\",\"status\":\"ok\",\"majority\":1");
        lab.awaitConsole("state", "\"status\":\"ok\"");
        assertThat(lab.run(new LogsCommand(), "etcd")).contains("etcd-9 | ");
        assertThat(lab.run(new LogsCommand(), "kube-apiserver"))
                .containsOnlyOnce("Serving securely");
        assertThat(lab.run(new UpCommand(), "--print-commands"))
                .containsOnlyOnce("--name=etcd-")
                .contains(
                        "--name=etcd-5",
                        "--etcd-servers=" + lab.listed("etcd-5", MemberLab.CLIENT_URL) + " ");
        lab.run(new SnapshotCommand(), "save", "one");
        lab.run(new SnapshotCommand(), "restore", "one");
        assertThat(lab.data().resolve("etcd-1")).doesNotExist();
        lab.expect("etcd-5");
    }

    private static void addWithoutAQuorum(MemberLab lab) throws Exception {
        lab.add("infra2", "");
        lab.crash();
        lab.await("member start etcd-2");
        assertThat(lab.run(new SnapshotCommand(), "save"))
                .contains("too few members run", "saved revision");
        lab.member("slow", "etcd-1");
        lab.followAdvice("infra2", "names etcd's members etcd-N");
        Eventually.until(
                "a WAL that is still empty", () -> MemberData.exists(lab.data().resolve("etcd-2")));
        lab.crash();
        lab.expect("etcd-1", "etcd-2");
    }

    private static void promoteWithCrashes(MemberLab lab) throws Exception {
        lab.add("etcd-4", "--learner");
        lab.member("start", "etcd-4");
        String id = lab.id("etcd-4");
        lab.crash();
        lab.write();
        assertThat(lab.tools().variables().get("ETCDCTL_ENDPOINTS")).doesNotContain(",");
        lab.change("promote " + id);
        Files.writeString(lab.data().resolve("jarnetes.state"), "damaged");
        lab.crash();
        lab.expect("etcd-1", "etcd-4");
        lab.change("remove " + lab.id("etcd-1"));
        lab.crash();
        lab.expect("etcd-4");
    }

    /** The delay usually keeps etcd-2 from hearing of the commit before the crash. */
    private static void crashWhileTheLeaderOfTwoLeaves(MemberLab lab) throws Exception {
        lab.add("etcd-2", "");
        lab.member("start", "etcd-2");
        lab.expect("etcd-1", "etcd-2");
        String id = lab.makeLeader("etcd-1");
        lab.member("slow", "etcd-1", "etcd-2");
        lab.changeThrough(lab.listed("etcd-1", MemberLab.CLIENT_URL), "remove " + id);
        lab.crash();
        lab.expect("etcd-2");
    }

    /** Only the folder of the removed etcd-1 leads to etcd-2, and only that leads to etcd-3. */
    private static void loseTheRecordsAndThenAllData(MemberLab lab) throws Exception {
        lab.add("etcd-2", "");
        lab.member("start", "etcd-2");
        lab.change("remove " + lab.id("etcd-1"));
        lab.expect("etcd-2");
        lab.add("etcd-3", "");
        lab.member("start", "etcd-3");
        lab.expect("etcd-2", "etcd-3");
        Files.delete(lab.data().resolve("jarnetes.state"));
        lab.crash();
        lab.expect("etcd-2", "etcd-3");
        lab.member("kill", "etcd-2", "etcd-3");
        for (Path folder : MemberFolders.in(lab.data())) {
            Folders.delete(folder);
        }
        lab.crash();
        lab.await("this is a new, empty cluster");
    }

    private static void loseTheQuorumToATypo(MemberLab lab) throws Exception {
        lab.change("add etcd-2 --peer-urls=" + MemberLab.freeUrl().replace("https", "http"));
        lab.followAdvice("etcd-2", "speak https");
        lab.expect("etcd-1", "etcd-2");
        lab.run(new SnapshotCommand(), "save", "two");
        assertThat(
                        SnapshotFile.settings(lab.data().resolve("snapshots/two.zip"))
                                .orElseThrow()
                                .members())
                .isEqualTo(2);
        lab.crash();
        lab.expect("etcd-1", "etcd-2");
    }
}
