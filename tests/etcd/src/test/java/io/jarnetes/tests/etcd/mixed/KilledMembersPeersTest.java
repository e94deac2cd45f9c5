package io.jarnetes.tests.etcd.mixed;

import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.etcd.mixed.history.Load;
import io.jarnetes.tests.support.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Members of both implementations are killed under load, one by one and all at once, and started
 * again.
 */
@Tag("etcd")
@Tag("integration")
final class KilledMembersPeersTest {
    private static final int ROUNDS = 4;

    @TempDir private Path dir;

    static Stream<Arguments> clusters() {
        return Stream.of(
                Arguments.of(
                        Upstream.V3_5_30,
                        List.of(Implementation.GO, Implementation.JAVA, Implementation.JAVA)),
                Arguments.of(
                        Upstream.V3_6,
                        List.of(Implementation.JAVA, Implementation.GO, Implementation.GO)));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("clusters")
    void nothingAcknowledgedIsLost(Upstream upstream, List<Implementation> implementations) {
        Seeds.run(seed -> run(upstream, implementations, seed));
    }

    private void run(Upstream upstream, List<Implementation> implementations, long seed)
            throws Exception {
        Random random = new Random(seed);
        // A short log, so that snapshots are taken and sent while members are killed.
        Settings settings = Settings.PLAIN.asProcesses().with(upstream.shortLogs());
        try (Cluster cluster =
                        Cluster.start(
                                dir,
                                upstream,
                                settings,
                                implementations.toArray(Implementation[]::new));
                Load load = new Load(cluster, seed)) {
            load.awaitProgress();
            for (int i = 0; i < ROUNDS; i++) {
                Node victim =
                        random.nextBoolean()
                                ? cluster.leader()
                                : cluster.nodes().get(random.nextInt(implementations.size()));
                cluster.kill(victim);
                load.awaitProgress();
                cluster.restart(victim, victim.implementation());
                load.awaitProgress();
            }
            cluster.nodes().forEach(cluster::kill);
            cluster.restartAll();
            load.awaitProgress();
            load.verify();
            Agreement.await(cluster);
        }
    }
}
