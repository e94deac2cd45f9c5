package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.etcd.mixed.history.Load;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A whole cluster is changed to the other implementation and back, member by member and under load.
 */
@Tag("etcd")
final class RollingReplacementPeersTest {
    @TempDir private Path dir;

    enum Way {
        MEMBERSHIP,
        SAME_DIRECTORIES
    }

    static Stream<Arguments> replacements() {
        return Stream.of(
                Arguments.of(
                        Upstream.V3_5_30, Implementation.GO, Way.MEMBERSHIP, Way.SAME_DIRECTORIES),
                Arguments.of(
                        Upstream.V3_6, Implementation.JAVA, Way.SAME_DIRECTORIES, Way.MEMBERSHIP),
                Arguments.of(
                        Upstream.V3_7,
                        Implementation.JAVA,
                        Way.SAME_DIRECTORIES,
                        Way.SAME_DIRECTORIES));
    }

    @ParameterizedTest
    @MethodSource("replacements")
    void membersAreReplacedAndReturn(Upstream upstream, Implementation first, Way there, Way back) {
        Implementation other = first == Implementation.GO ? Implementation.JAVA : Implementation.GO;
        Seeds.run(seed -> {
            try (Cluster cluster = start(upstream, first);
                    Load load = new Load(cluster, seed)) {
                load.awaitProgress();
                replace(there, cluster, other, load);
                replace(back, cluster, first, load);
                load.verify();
                Agreement.await(cluster);
            }
        });
    }

    private static void replace(Way way, Cluster cluster, Implementation by, Load load)
            throws IOException {
        switch (way) {
            case MEMBERSHIP -> byMembership(cluster, by, load);
            case SAME_DIRECTORIES -> onTheSameDirectories(cluster, by, load);
        }
    }

    private Cluster start(Upstream upstream, Implementation implementation) throws IOException {
        // The strict check would require all members to be connected for five seconds before each
        // change.
        Settings settings = Settings.PLAIN.with("--strict-reconfig-check=false");
        return Cluster.start(
                dir, upstream, settings, implementation, implementation, implementation);
    }

    private static void byMembership(Cluster cluster, Implementation implementation, Load load)
            throws IOException {
        for (Node old : cluster.nodes()) {
            Node next = cluster.join("after-" + old.name(), implementation, true);
            cluster.promote(next);
            load.awaitProgress();
            cluster.remove(old);
            load.awaitProgress();
        }
        assertMakes(cluster, implementation);
    }

    private static void onTheSameDirectories(
            Cluster cluster, Implementation implementation, Load load) throws IOException {
        for (Node node : cluster.nodes()) {
            cluster.stop(node);
            load.awaitProgress();
            cluster.restart(node, implementation);
            load.awaitProgress();
        }
        assertMakes(cluster, implementation);
    }

    private static void assertMakes(Cluster cluster, Implementation implementation) {
        assertThat(cluster.running()).hasSize(3);
        assertThat(cluster.running().stream().map(Node::implementation).distinct().toList())
                .isEqualTo(List.of(implementation));
        // From here on, a member of the new implementation leads.
        assertThat(cluster.leader().implementation()).isEqualTo(implementation);
    }
}
