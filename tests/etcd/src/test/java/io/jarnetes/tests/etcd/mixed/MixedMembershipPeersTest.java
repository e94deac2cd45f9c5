package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.PeerTls;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Members of one implementation join a cluster of the other, lead it, leave it and return. */
@Tag("etcd")
@Execution(ExecutionMode.CONCURRENT)
final class MixedMembershipPeersTest {
    @TempDir private Path dir;

    /**
     * The joining implementation, that of the cluster, the version, and plain connections or mutual
     * TLS between peers.
     */
    static Stream<Arguments> comers() {
        return Stream.of(
                Arguments.of(Implementation.JAVA, Implementation.GO, Upstream.V3_5_30, false),
                Arguments.of(Implementation.GO, Implementation.JAVA, Upstream.V3_5_16, true),
                Arguments.of(Implementation.JAVA, Implementation.GO, Upstream.V3_6, true),
                Arguments.of(Implementation.GO, Implementation.JAVA, Upstream.V3_6, false));
    }

    @ParameterizedTest(name = "{0} comes to {1}, {2}, mutual TLS: {3}")
    @MethodSource("comers")
    void aMemberJoinsLeadsLeavesAndJoinsAgain(
            Implementation guest, Implementation host, Upstream upstream, boolean tls)
            throws Exception {
        Settings settings =
                tls ? Settings.PLAIN.withTls(PeerTls.create(dir.resolve("pki"))) : Settings.PLAIN;
        try (Cluster cluster = Cluster.start(dir, upstream, settings, host, host)) {
            cluster.ctl().run("put", "before", "1");
            Node learner = cluster.join("learner", guest, true);
            assertThat(member(cluster, learner).getIsLearner()).isTrue();
            cluster.promote(learner);
            assertThat(member(cluster, learner).getIsLearner()).isFalse();
            cluster.ctl(learner).run("put", "promoted", "1");

            cluster.moveLeader(learner);
            cluster.ctl(cluster.node("m0")).run("put", "led", "1");
            Agreement.await(cluster);
            cluster.moveLeader(cluster.node("m1"));
            cluster.ctl(learner).run("put", "handed over", "1");

            cluster.remove(learner);
            Node again = cluster.join("again", guest, false);
            cluster.ctl(again).run("put", "came back", "1");
            cluster.moveLeader(again);
            // Remove the leader itself.
            Agreement.await(cluster);
            cluster.remove(again);
            // Wait for a new leader first, because a request that is forwarded to the old one would
            // be lost.
            cluster.leader();
            cluster.ctl().run("put", "gone", "1");
            Agreement.await(cluster);
            for (Node node : cluster.nodes()) {
                assertThat(Agreement.clusterVersion(node)).isEqualTo(upstream.clusterVersion());
                Member member = member(cluster, node);
                assertThat(member.getName()).isEqualTo(node.name());
                assertThat(member.getClientURLsList()).isEqualTo(List.of(node.clientUrl()));
            }
        }
    }

    private static Member member(Cluster cluster, Node node) {
        long id = cluster.id(node);
        return cluster.members().stream().filter(m -> m.getID() == id).findFirst().orElseThrow();
    }
}
