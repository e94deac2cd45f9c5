package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.AdminCalls.admin;
import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.server.tasks.PeerClient;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members are added, removed, moved and replaced, as an operator would do it. */
class MembershipTest {
    private static final byte[] A = Keys.utf8("a");
    private static final byte[] B = Keys.utf8("b");

    @TempDir Path dir;

    /** Turns off the check that requires five seconds of healthy connections before each change. */
    private static EtcdConfig lax(EtcdConfig config) {
        EtcdConfig.Cluster c = config.cluster();
        return config.withCluster(
                new EtcdConfig.Cluster(
                        c.initial(), c.existing(), c.token(), false, c.forceNew(), 1));
    }

    private TestCluster lax(int members) throws Exception {
        return new TestCluster(dir, members, "http", c -> lax(TestConfigs.steady(c))).startAll();
    }

    private static long id(TestCluster cluster, int i) {
        return cluster.server(i).member().memberId();
    }

    /** A wall clock that goes back must not make connected members count as unconnected. */
    @Test
    void aMemberIsAddedWhateverTheWallClockSays() throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 3).startAll()) {
            EtcdMember member = cluster.server(0).member();
            Transport connected =
                    (Transport)
                            Proxy.newProxyInstance(
                                    Transport.class.getClassLoader(),
                                    new Class<?>[] {Transport.class},
                                    (proxy, method, args) ->
                                            method.getName().equals("activeFor")
                                                    ? Duration.ofMinutes(1)
                                                    : null);
            PeerClient nobody =
                    new PeerClient(new PeerHttpClient(cluster.runtime().peerLoops(), () -> null));
            Clock longAgo = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
            Member added =
                    new Reconfiguration(member, connected, nobody, longAgo)
                            .add(List.of("http://127.0.0.1:1"), true)
                            .get(20, TimeUnit.SECONDS);
            assertThat(member.stores().cluster().member(added.id())).isNotNull();
        }
    }

    private static void put(EtcdClient client, byte[] key) {
        Eventually.until(
                "an acknowledged put", () -> succeeds(() -> await(client.kv().put(key, key))));
    }

    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (EtcdException e) {
            return false;
        }
    }

    private static long count(EtcdClient client) {
        return await(client.kv().range(RangeOptions.prefix(new byte[0]))).count();
    }

    private static void requireLeft(TestCluster cluster, int i) throws Exception {
        assertThat(cluster.server(i).failure().get(30, TimeUnit.SECONDS))
                .hasMessage("the member has been permanently removed from the cluster");
        assertThat(cluster.log(i))
                .contains(
                        "\"msg\":\"server error\",\"error\":\"the member has been permanently"
                                + " removed from the cluster\"")
                .contains("\"msg\":\"data-dir used by this member must be removed\"");
        cluster.stop(i);
    }

    /** In a cluster of two, only the leader knows that its own removal is committed. */
    @Test
    @Tag("slow")
    void theOtherMemberContinuesWhenTheLeaderOfTwoIsRemoved() throws Exception {
        try (TestCluster cluster = lax(2)) {
            int leader = cluster.leader();
            int other = 1 - leader;
            put(cluster.client(), A);
            await(admin(cluster.clientOf(leader)).remove(id(cluster, leader)));
            requireLeft(cluster, leader);
            put(cluster.clientOf(other), B);
            assertThat(await(admin(cluster.clientOf(other)).members())).hasSize(1);
            assertThat(cluster.log(other))
                    .contains("\"msg\":\"removed member\"")
                    .contains("\"removed-remote-peer-id\"");
        }
    }

    /** The member can't apply anything, so only the others' refusals tell it of its removal. */
    @Test
    void aMemberThatRemovesItselfAnswersEvenIfItNeverAppliesThat() throws Exception {
        try (TestCluster cluster = lax(3)) {
            int leaving = (cluster.leader() + 1) % 3;
            long id = id(cluster, leaving);
            CompletableFuture<Void> answered = new CompletableFuture<>();
            cluster.server(leaving).member().onApply(_ -> answered.join());
            try {
                assertThat(await(admin(cluster.clientOf(leaving)).remove(id)))
                        .hasSize(2)
                        .noneMatch(member -> member.getID() == id);
            } finally {
                answered.complete(null);
            }
            requireLeft(cluster, leaving);
        }
    }

    @Test
    void aMemberThatWasRemovedWhileDownStopsAfterItsStart() throws Exception {
        try (TestCluster cluster = lax(3)) {
            int down = (cluster.leader() + 1) % 3;
            long id = id(cluster, down);
            cluster.stop(down);
            await(admin(cluster.clientOf((down + 1) % 3, (down + 2) % 3)).remove(id));
            cluster.begin(down);
            requireLeft(cluster, down);
        }
    }

    /**
     * A member has lost its disk. It says what to do, is removed and added again, and then has all
     * data. The strict checks are on.
     */
    @Test
    @Tag("slow")
    void aMemberThatLostItsDiskIsReplaced() throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 3).startAll()) {
            int lost = (cluster.leader() + 1) % 3;
            EtcdClient client = cluster.clientOf((lost + 1) % 3, (lost + 2) % 3);
            put(client, A);
            long id = id(cluster, lost);
            cluster.stop(lost);
            delete(cluster.config(lost).dataDir());
            assertThatThrownBy(() -> cluster.begin(lost))
                    .isInstanceOf(BootException.class)
                    .hasMessageContaining(
                            "member " + Ids.hex(id) + " has already been bootstrapped")
                    .hasMessageContaining("member remove")
                    .hasMessageContaining("member add");
            await(admin(client).remove(id));
            List<String> urls = cluster.initial(lost).values().iterator().next();
            // Refused until the two remaining members have been connected for five seconds.
            Eventually.until(
                    "the new member", () -> succeeds(() -> await(admin(client).add(urls, false))));
            assertThat(cluster.config(lost).dataDir()).doesNotExist();
            cluster.configure(lost, c -> c.withExistingCluster(cluster.initial(0, 1, 2), "test"));
            cluster.start(lost);
            put(cluster.clientOf(lost), B);
            assertThat(count(cluster.clientOf(lost))).isEqualTo(2);
            assertThat(id(cluster, lost)).isNotEqualTo(id);
        }
    }

    private static void delete(Path directory) throws Exception {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** With another token the ids differ, so members with the same URLs can't join by mistake. */
    @Test
    void membersWithAnotherClusterTokenAreRejected() throws Exception {
        try (TestCluster cluster = lax(3)) {
            put(cluster.client(), A);
            int stranger = (cluster.leader() + 1) % 3;
            cluster.stop(stranger);
            delete(cluster.config(stranger).dataDir());
            cluster.configure(
                    stranger, c -> c.withInitialCluster(cluster.initial(0, 1, 2), "another"));
            cluster.begin(stranger);
            Eventually.until(
                    "the cluster ID mismatch in the stranger's log",
                    () ->
                            cluster.log(stranger)
                                    .contains(
                                            "request sent was ignored by remote peer due to cluster"
                                                    + " ID mismatch"));
            int leader = cluster.leader();
            Eventually.until(
                    "the cluster ID mismatch in the leader's log",
                    () -> cluster.log(leader).contains("request cluster ID mismatch"));
            assertThat(cluster.server(stranger).member().hasLeader()).isFalse();
            put(cluster.clientOf(leader), B);
        }
    }

    @Test
    void aMembersPeerUrlCanBeChanged() throws Exception {
        try (TestCluster cluster = lax(3)) {
            int moved = (cluster.leader() + 1) % 3;
            URI url = TestCluster.url("http", TestPorts.take(1).getFirst());
            EtcdClient client = cluster.clientOf((moved + 1) % 3, (moved + 2) % 3);
            await(admin(client).update(id(cluster, moved), List.of(url.toString())));
            cluster.stop(moved);
            put(client, A);
            cluster.configure(moved, c -> c.withUrls(withPeer(c.urls(), url)));
            cluster.start(moved);
            put(cluster.clientOf(moved), B);
            assertThat(count(cluster.clientOf(moved))).isEqualTo(2);
            var told =
                    await(admin(client).members()).stream()
                            .filter(m -> m.getID() == id(cluster, moved))
                            .findFirst()
                            .orElseThrow();
            assertThat(told.getPeerURLsList()).containsExactly(url.toString());
            assertThat(cluster.log(cluster.leader())).contains("\"msg\":\"updated member\"");
        }
    }

    private static EtcdConfig.Urls withPeer(EtcdConfig.Urls urls, URI peer) {
        return new EtcdConfig.Urls(
                List.of(peer),
                urls.listenClient(),
                urls.listenMetrics(),
                urls.listenClientHttp(),
                List.of(peer),
                urls.advertiseClient());
    }

    /** {@code --strict-reconfig-check}, with upstream's reasons. */
    @Test
    @Tag("slow")
    void changesThatEndangerTheQuorumAreRefused() throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 3).startAll()) {
            List<String> nowhere = List.of("http://127.0.0.1:1");
            EtcdClient client = cluster.client();
            int leading = cluster.leader();
            long leader = id(cluster, leading);
            int down = (leading + 1) % 3;
            int left = (leading + 2) % 3;
            EtcdClient asked = cluster.clientOf(leading);
            cluster.stop(down);
            assertThatThrownBy(() -> await(admin(asked).add(nowhere, false)))
                    .hasMessage("etcdserver: unhealthy cluster");
            assertThatThrownBy(() -> await(admin(asked).remove(id(cluster, left))))
                    .hasMessage("etcdserver: unhealthy cluster");
            cluster.start(down);
            Eventually.until(
                    "a new member, once all are healthy",
                    () -> succeeds(() -> await(admin(asked).add(nowhere, false))));
            List<String> known = List.of(nowhere.getFirst(), "http://127.0.0.1:9");
            assertThatThrownBy(() -> await(admin(asked).add(known, true)))
                    .hasMessage("etcdserver: Peer URLs already exists");
            // Three started members are a quorum of five, but not of six.
            await(admin(asked).add(List.of("http://127.0.0.1:2"), false));
            assertThatThrownBy(() -> await(admin(asked).add(List.of("http://127.0.0.1:3"), false)))
                    .hasMessage(
                            "etcdserver: re-configuration failed due to not enough started"
                                    + " members");
            assertThatThrownBy(() -> await(admin(client).remove(leader + 1)))
                    .hasMessage("etcdserver: member not found");
            assertThatThrownBy(() -> await(admin(client).promote(leader)))
                    .hasMessage("etcdserver: can only promote a learner member");
        }
    }

    /** {@code --force-new-cluster}: turns one member into a new cluster with all its data. */
    @Test
    void aMemberOfThreeIsForcedIntoANewCluster() throws Exception {
        try (TestCluster cluster = lax(3)) {
            // Write through m1, because it will drop entries that it hasn't seen committed.
            put(cluster.clientOf(1), A);
            for (int i = 0; i < 3; i++) {
                cluster.stop(i);
            }
            EtcdConfig ordinary = cluster.config(1);
            cluster.configure(1, MembershipTest::forced);
            cluster.start(1);
            put(cluster.clientOf(1), B);
            assertThat(count(cluster.clientOf(1))).isEqualTo(2);
            assertThat(await(admin(cluster.clientOf(1)).members())).hasSize(1);
            assertThat(cluster.log(1)).contains("\"msg\":\"forcing restart member\"");
            // From here on it starts like any other member.
            cluster.stop(1);
            cluster.configure(1, _ -> ordinary);
            cluster.start(1);
            assertThat(count(cluster.clientOf(1))).isEqualTo(2);
        }
    }

    private static EtcdConfig forced(EtcdConfig config) {
        EtcdConfig.Cluster c = config.cluster();
        return config.withCluster(
                new EtcdConfig.Cluster(
                        c.initial(), c.existing(), c.token(), c.strictReconfigCheck(), true, 1));
    }

    @Test
    void aLearnerIsForcedIntoANewCluster() throws Exception {
        try (TestCluster cluster = lax(1)) {
            put(cluster.client(), A);
            int learner = joined(cluster, "learner", true);
            put(cluster.clientOf(0), B);
            Eventually.until(
                    "both puts to reach the learner",
                    () -> cluster.server(learner).member().stores().mvcc().revision() == 3);
            cluster.stop(0);
            cluster.stop(learner);
            cluster.configure(learner, MembershipTest::forced);
            cluster.start(learner);
            assertThat(count(cluster.clientOf(learner))).isEqualTo(2);
            assertThat(cluster.server(learner).member().isLearner()).isFalse();
        }
    }

    /** A learner is promoted through a follower, including the error texts. */
    @Test
    void aLearnerIsPromotedThroughAFollower() throws Exception {
        try (TestCluster cluster = lax(2)) {
            int follower = 1 - cluster.leader();
            int learner = joined(cluster, "learner", true);
            EtcdClient asked = cluster.clientOf(follower);
            Eventually.until(
                    "the promotion of a learner that caught up",
                    () -> succeeds(() -> await(admin(asked).promote(id(cluster, learner)))));
            Eventually.until(
                    "the learner to learn of its promotion",
                    () -> !cluster.server(learner).member().isLearner());
            assertThatThrownBy(() -> await(admin(asked).promote(id(cluster, learner))))
                    .hasMessage("etcdserver: can only promote a learner member");
            assertThatThrownBy(() -> await(admin(asked).promote(1)))
                    .hasMessage("etcdserver: member not found");
            assertThat(cluster.log(follower)).contains("\"msg\":\"promote member\"");
        }
    }

    private int joined(TestCluster cluster, String name, boolean learner) throws Exception {
        List<Integer> ports = TestPorts.take(2);
        URI peer = TestCluster.url("http", ports.get(1));
        await(admin(cluster.client()).add(List.of(peer.toString()), learner));
        Map<String, List<String>> initial =
                new LinkedHashMap<>(cluster.config(0).cluster().initial());
        initial.put(name, List.of(peer.toString()));
        EtcdConfig config =
                lax(
                        TestConfigs.member(
                                        name,
                                        dir.resolve(name),
                                        TestCluster.url("http", ports.get(0)),
                                        peer)
                                .withExistingCluster(initial, "test"));
        int index = cluster.add(TestConfigs.steady(config));
        cluster.start(index);
        return index;
    }

    /** A restart deletes the files of an interrupted transfer. */
    @Test
    void filesOfInterruptedTransfersAreDeleted() throws Exception {
        try (TestCluster cluster = lax(1)) {
            cluster.stop(0);
            Path half = cluster.config(0).snapPath().resolve("tmp4711");
            Files.writeString(half, "half a database");
            cluster.start(0);
            assertThat(half).doesNotExist();
        }
    }

    /**
     * After one of two members has stopped, the other only answers serializable reads, and refuses
     * everything else with an explanation.
     */
    @Test
    @Tag("slow")
    void withoutAQuorumOnlySerializableReadsAreAnswered() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 2).startAll()) {
            int left = cluster.leader();
            EtcdClient client = cluster.clientOf(left);
            put(client, A);
            cluster.stop(1 - left);
            var lost = client.kv().withTimeout(Duration.ofSeconds(60)).put(A, B);
            assertThat(await(client.kv().range(RangeOptions.key(A).asSerializable())).count())
                    .isEqualTo(1);
            assertThatThrownBy(() -> await(lost))
                    .hasMessageStartingWith("etcdserver: request timed out");
            assertThatThrownBy(() -> await(client.kv().withTimeout(Duration.ofSeconds(2)).get(A)))
                    .isInstanceOf(EtcdException.class);
        }
    }
}
