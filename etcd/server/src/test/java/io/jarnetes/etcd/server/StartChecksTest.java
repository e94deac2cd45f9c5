package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.AdminCalls.admin;
import static io.jarnetes.etcd.client.EtcdClient.await;
import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.program.Extras;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories and clusters with which a member must not start. */
class StartChecksTest {
    @TempDir private Path dir;

    private static void assertRefused(TestCluster cluster, int i, String text) {
        assertThatThrownBy(() -> cluster.start(i)).hasMessageContaining(text);
    }

    private static EtcdConfig withoutLearners(EtcdConfig c) {
        return c.withCluster(
                new EtcdConfig.Cluster(
                        c.cluster().initial(), c.cluster().existing(), "test", true, false, 0));
    }

    @Test
    void aProxysDirectoryIsRefused() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1)) {
            Files.createDirectories(dir.resolve("m0/proxy"));
            assertRefused(cluster, 0, "v2 http proxy has already been deprecated in 3.6");
            Files.createDirectories(dir.resolve("m0/member"));
            assertRefused(cluster, 0, "invalid datadir; both member and proxy directories exist");
        }
    }

    @Test
    void aFileIsRefusedAsDirectory() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1)) {
            Files.createFile(dir.resolve("m0"));
            assertRefused(cluster, 0, dir.resolve("m0").toString());
        }
    }

    @Test
    void newerVersionsAreRefused() throws Exception {
        try (TestCluster cluster = TestCluster.at(Compatibility.V3_7, dir, 1).startAll()) {
            Stores stores = cluster.server(0).member().stores();
            Eventually.until("the version", () -> stores.storageVersion().equals("3.7.0"));
            assertRefused(cluster, newcomer(cluster), "incompatible with current running cluster");
            cluster.stop(0);
            cluster.configure(0, c -> c.withCompatibility(Compatibility.V3_6));
            assertRefused(cluster, 0, "invalid downgrade; server version is lower");
            editMembership(cluster, members -> members.setVersion("3.6.0"));
            assertRefused(cluster, 0, "version \"3.7.0\" is not supported");
        }
    }

    private static void editMembership(TestCluster cluster, Consumer<RaftCluster> edit) {
        Backend backend =
                Backend.open(
                        Disk.real(),
                        cluster.config(0).snapPath().resolve("db"),
                        Options.DEFAULTS,
                        new BackendOptions(1, 100, System::nanoTime, () -> Long.MAX_VALUE));
        edit.accept(RaftCluster.open(backend, 0, 0, 1));
        backend.close();
    }

    private int newcomer(TestCluster cluster) throws IOException {
        var place = Place.free(dir);
        int i = cluster.add(TestConfigs.member("new", place.data(), place.client(), place.peer()));
        cluster.configure(i, c -> c.withExistingCluster(cluster.initial(0, i), "test"));
        return i;
    }

    @Test
    void aNewcomerMustFitTheCluster() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1)) {
            int first = newcomer(cluster);
            assertRefused(cluster, first, "cannot fetch cluster info from peer urls");
            cluster.start(0);
            assertRefused(cluster, first, "member count is unequal");
            await(
                    admin(cluster.clientOf(0))
                            .add(Objects.requireNonNull(cluster.initial(first).get("new")), true));
            assertRefused(cluster, newcomer(cluster), "unmatched member");
            cluster.configure(first, StartChecksTest::withoutLearners);
            assertRefused(cluster, first, "too many learner members");
            cluster.stop(0);
            cluster.configure(0, StartChecksTest::withoutLearners);
            assertRefused(cluster, 0, "too many learner members");
        }
    }

    private TestCluster stoppedAfterASnapshot() throws Exception {
        TestCluster cluster =
                new TestCluster(
                                dir,
                                1,
                                "http",
                                c ->
                                        c.withStorage(
                                                new EtcdConfig.Storage(
                                                        1,
                                                        1,
                                                        5,
                                                        5,
                                                        0,
                                                        null,
                                                        Duration.ofMillis(100),
                                                        100,
                                                        100,
                                                        Duration.ofMillis(10),
                                                        false)))
                        .startAll();
        await(cluster.client().kv().put(new byte[] {1}, new byte[0]));
        cluster.stop(0);
        return cluster;
    }

    @Test
    void aDatabaseBehindTheSnapshotIsRefused() throws Exception {
        try (TestCluster cluster = stoppedAfterASnapshot()) {
            Files.delete(cluster.config(0).snapPath().resolve("db"));
            assertRefused(cluster, 0, "failed to find database snapshot file");
        }
    }

    @Test
    void aPromotionThatTheDatabaseLacksIsRepaired() throws Exception {
        try (TestCluster cluster = stoppedAfterASnapshot()) {
            editMembership(cluster, members -> demote(members, members.members().getFirst().id()));
            cluster.start(0);
            assertThat(cluster.log(0)).contains("Syncing member in v3store");
            assertThat(cluster.server(0).member().isLearner()).isFalse();
        }
    }

    @Test
    void aPromotionAfterTheLastSnapshotIsRepairedOnce() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll()) {
            int learner = newcomer(cluster);
            var membership = admin(cluster.clientOf(0));
            List<String> urls = Objects.requireNonNull(cluster.initial(learner).get("new"));
            long id = await(membership.add(urls, true)).getID();
            cluster.start(learner);
            Eventually.until(
                    "the promotion",
                    () -> membership.promote(id).handle((_, error) -> error == null).join());
            cluster.stop(0);
            editMembership(cluster, members -> demote(members, id));
            cluster.start(0);
            assertThat(cluster.server(0).member().stores().cluster().members())
                    .hasSize(2)
                    .noneMatch(Member::learner);
            cluster.stop(0);
            cluster.start(0);
            assertThat(cluster.log(0))
                    .containsOnlyOnce("Forcibly apply member promotion request in v3store")
                    .containsOnlyOnce("ignore already promoted member in v3store");
        }
    }

    private static void demote(RaftCluster members, long id) {
        Member m = Objects.requireNonNull(members.member(id));
        members.addMember(new Member(id, m.name(), m.peerUrls(), m.clientUrls(), true));
    }

    @Test
    void dnsIsAskedUnlessThereIsALog() throws Exception {
        var place = Place.free(dir);
        Files.createDirectories(place.data().resolve("member/wal"));
        AtomicInteger asked = new AtomicInteger();
        Extras dns =
                new Extras() {
                    @Override
                    public Map<String, List<String>> membersInDns(
                            String domain, String suffix, String name, List<URI> own, Log log) {
                        asked.incrementAndGet();
                        return Map.of(name, List.of(place.peer().toString()));
                    }
                };
        for (int start = 0; start < 2; start++) {
            Server.start(OURS.with(dns), place.discovering("a"), "--discovery-srv=a.test").close();
            assertThat(asked).hasValue(1);
        }
    }

    @Test
    void theLogShowsTheSettingsInEffect() throws Exception {
        String[] flags = {
            "--snapshot-count=0",
            "--snapshot-catchup-entries=0",
            "--bootstrap-defrag-threshold-megabytes=500",
            "--v2-deprecation=gone",
            "--auto-tls"
        };
        try (Server etcd = Server.start(OURS, Place.free(dir), flags)) {
            assertThat(etcd.log())
                    .contains(
                            "\"snapshot-count\":10000",
                            "\"snapshot-catchup-entries\":5000",
                            "\"v2-deprecation\":\"write-only\"",
                            "--v2-deprecation is deprecated",
                            "ignoring key and cert files",
                            "Skipping defragmentation");
        }
    }
}
