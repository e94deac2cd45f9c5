package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** After any mix of client requests, members of both implementations must have the same data. */
@Tag("etcd")
@Tag("integration")
final class MixedWorkloadPeersTest {
    private static final int STEPS = 150;
    private static final int STEPS_AFTER = 20;

    @TempDir private Path dir;

    static Stream<Arguments> clusters() {
        return Seeds.some(
                2,
                Stream.of(
                        Arguments.of(
                                Upstream.V3_5_30,
                                List.of(Implementation.GO, Implementation.JAVA, Implementation.GO)),
                        Arguments.of(
                                Upstream.V3_5_16,
                                List.of(
                                        Implementation.JAVA,
                                        Implementation.GO,
                                        Implementation.JAVA)),
                        Arguments.of(
                                Upstream.V3_6,
                                List.of(Implementation.GO, Implementation.JAVA, Implementation.GO)),
                        Arguments.of(
                                Upstream.V3_7,
                                List.of(
                                        Implementation.JAVA,
                                        Implementation.GO,
                                        Implementation.JAVA))));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("clusters")
    void allMembersReachTheSameState(Upstream upstream, List<Implementation> implementations) {
        Seeds.run(seed -> run(upstream, implementations, seed));
    }

    private void run(Upstream upstream, List<Implementation> implementations, long seed)
            throws Exception {
        Settings settings =
                Settings.PLAIN.with(
                        "--bcrypt-cost=4", "--quota-backend-bytes=" + Workload.QUOTA_BYTES);
        try (Cluster cluster =
                Cluster.start(
                        dir, upstream, settings, implementations.toArray(Implementation[]::new))) {
            Workload workload = new Workload(cluster, seed);
            for (Implementation implementation :
                    List.of(
                            Implementation.GO,
                            Implementation.JAVA,
                            Implementation.GO,
                            Implementation.JAVA)) {
                cluster.moveLeader(cluster.any(implementation));
                workload.run(STEPS);
                workload.outgrow();
                workload.run(STEPS_AFTER);
                Agreement.await(cluster);
            }
            assertThat(workload.answered()).containsOnlyKeys(Workload.Kind.values());
            cluster.nodes().forEach(cluster::stop);
            Databases.requireEqual(cluster);
        }
    }
}
