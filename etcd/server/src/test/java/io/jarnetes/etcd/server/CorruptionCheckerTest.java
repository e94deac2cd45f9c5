package io.jarnetes.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.config.MemberOptions.Checks;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.storage.alarm.AlarmStore.Alarm;
import io.jarnetes.etcd.storage.alarm.AlarmStore.AlarmType;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.tests.support.Eventually;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose data differs from that of the others is found by each of upstream's checks. */
class CorruptionCheckerTest {
    private static final Duration OFTEN = Duration.ofMillis(200);

    @TempDir Path dir;

    private TestCluster cluster(Duration corrupt, Feature... features) throws Exception {
        return new TestCluster(
                dir, 3, "http", c -> TestConfigs.steady(c).withOptions(options(corrupt, features)));
    }

    static MemberOptions options(Duration corrupt, Feature... features) {
        MemberOptions usual = TestConfigs.defaultOptions();
        return new MemberOptions(
                usual.http(),
                usual.keepAlive(),
                new Checks(corrupt, OFTEN, 0),
                Set.of(features),
                usual.v2(),
                false,
                usual.warningUnary(),
                usual.selfSigned());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Writes three keys, then deletes the second from one member's database. */
    private static void corrupt(TestCluster cluster, int member) throws Exception {
        try (EtcdClient client = cluster.clientOf(0, 1, 2)) {
            for (int i = 0; i < 3; i++) {
                client.kv().put(bytes("k" + i), bytes("good")).join();
            }
        }
        Eventually.until(
                "all members to have the keys",
                () -> {
                    for (int i = 0; i < 3; i++) {
                        if (cluster.server(i).member().stores().mvcc().revision() < 4) {
                            return false;
                        }
                    }
                    return true;
                });
        // The key of a revision: main, an underscore, sub.
        byte[] revision = ByteBuffer.allocate(17).putLong(3).put((byte) '_').putLong(0).array();
        cluster.server(member)
                .member()
                .onApply(stores -> {
                    stores.backend().delete(Bucket.KEY, revision);
                    return true;
                })
                .join();
    }

    private static void awaitAlarm(TestCluster cluster, int member) {
        long id = cluster.server(member).member().memberId();
        Eventually.until(
                "the alarm",
                () ->
                        cluster.server(0)
                                .member()
                                .stores()
                                .alarms()
                                .get(AlarmType.CORRUPT)
                                .equals(List.of(new Alarm(id, AlarmType.CORRUPT))));
    }

    private static int follower(TestCluster cluster) {
        return cluster.leader() == 1 ? 2 : 1;
    }

    @Test
    void theLeaderComparesTheWholeData() throws Exception {
        try (TestCluster cluster = cluster(OFTEN).startAll()) {
            int member = follower(cluster);
            corrupt(cluster, member);
            awaitAlarm(cluster, member);
        }
    }

    @Test
    void theLeaderComparesCompactionHashes() throws Exception {
        try (TestCluster cluster = cluster(Duration.ZERO, Feature.COMPACT_HASH_CHECK).startAll()) {
            int member = follower(cluster);
            corrupt(cluster, member);
            try (EtcdClient client = cluster.clientOf(0, 1, 2)) {
                client.kv().compact(4, true).join();
            }
            awaitAlarm(cluster, member);
        }
    }

    @Test
    void aMemberComparesItsDataBeforeItServes() throws Exception {
        try (TestCluster cluster =
                cluster(Duration.ZERO, Feature.INITIAL_CORRUPT_CHECK).startAll()) {
            int member = follower(cluster);
            corrupt(cluster, member);
            cluster.stop(member);
            assertThatThrownBy(() -> cluster.begin(member))
                    .isInstanceOf(BootException.class)
                    .hasMessageEndingWith(" found data inconsistency with peers");
            assertThat(cluster.log(member))
                    .contains("found different hash values from remote peer");
        }
    }
}
