package io.jarnetes.etcd.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.mixed.cluster.Cluster;
import io.jarnetes.etcd.server.mixed.cluster.Implementation;
import io.jarnetes.etcd.server.mixed.cluster.Node;
import io.jarnetes.etcd.server.mixed.cluster.Settings;
import io.jarnetes.etcd.server.mixed.cluster.Upstream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A whole cluster is changed to the other implementation and back, member by member and under load.
 */
@Tag("cluster")
final class RollingReplacementPeersTest {
    @TempDir private Path dir;

    /** First by removing and adding members, then back on the same directories. */
    @Test
    void goMembersAreReplacedAndReturn() {
        Seeds.run(seed -> {
            try (Cluster cluster = start(Upstream.V3_5_30, Implementation.GO);
                    Load load = new Load(cluster, seed)) {
                load.awaitProgress();
                byMembership(cluster, Implementation.JAVA, load);
                onTheSameDirectories(cluster, Implementation.GO, load);
                load.verify();
                Agreement.await(cluster);
            }
        });
    }

    /** Both ways on the same directories. */
    @Test
    void directoriesOfVersion37AreUsedByBothImplementations() {
        Seeds.run(seed -> {
            try (Cluster cluster = start(Upstream.V3_7, Implementation.JAVA);
                    Load load = new Load(cluster, seed)) {
                load.awaitProgress();
                onTheSameDirectories(cluster, Implementation.GO, load);
                onTheSameDirectories(cluster, Implementation.JAVA, load);
                load.verify();
                Agreement.await(cluster);
            }
        });
    }

    /** First on the same directories, then back by removing and adding members. */
    @Test
    void ourMembersAreReplacedAndReturn() {
        Seeds.run(seed -> {
            try (Cluster cluster = start(Upstream.V3_6, Implementation.JAVA);
                    Load load = new Load(cluster, seed)) {
                load.awaitProgress();
                onTheSameDirectories(cluster, Implementation.GO, load);
                byMembership(cluster, Implementation.JAVA, load);
                load.verify();
                Agreement.await(cluster);
            }
        });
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
