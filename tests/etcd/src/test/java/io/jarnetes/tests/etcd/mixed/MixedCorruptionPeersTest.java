package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Leaders of both implementations compare their data with members of the other one, and find no
 * difference.
 */
@Tag("etcd")
class MixedCorruptionPeersTest {
    @TempDir Path dir;

    static List<Upstream> upstreams() {
        return List.of(Upstream.V3_5_30, Upstream.V3_6);
    }

    @ParameterizedTest
    @MethodSource("upstreams")
    void leadersOfBothImplementationsFindTheSameHashes(Upstream upstream) throws Exception {
        Settings settings =
                upstream.equals(Upstream.V3_6)
                        ? Settings.PLAIN.with(
                                "--feature-gates=CompactHashCheck=true",
                                "--compact-hash-check-time=1s",
                                "--corrupt-check-time=1s")
                        : Settings.PLAIN.with(
                                "--experimental-compact-hash-check-enabled",
                                "--experimental-compact-hash-check-time=1s",
                                "--experimental-corrupt-check-time=1s");
        try (Cluster cluster =
                Cluster.start(dir, upstream, settings, Implementation.GO, Implementation.JAVA)) {
            for (int i = 0; i < 5; i++) {
                cluster.ctl().run("put", "k" + i, "v");
            }
            cluster.ctl().run("compact", "4");
            for (Node leader : cluster.nodes()) {
                cluster.moveLeader(leader);
                for (String line :
                        List.of(
                                "successfully checked hash on whole cluster",
                                "\"finished peer corruption"
                                        + " check\",\"number-of-peers-checked\":1")) {
                    Eventually.until(
                            leader + " to log " + line,
                            () -> Files.readString(leader.log()).contains(line));
                }
            }
            assertThat(cluster.ctl().run("alarm", "list")).doesNotContain("CORRUPT");
        }
    }
}
