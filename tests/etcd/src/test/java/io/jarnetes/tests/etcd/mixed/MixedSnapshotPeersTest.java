package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.PeerTls;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A member that is too far behind for the log gets the database from a leader of the other
 * implementation.
 */
@Tag("etcd")
@Execution(ExecutionMode.CONCURRENT)
final class MixedSnapshotPeersTest {
    private static final int WRITES = 60;
    private static final int LARGE_BYTES = 1_000_000;

    @TempDir private Path dir;

    /** TLS between peers. */
    enum Tls {
        NONE,
        MUTUAL,
        AUTO;

        Settings of(Settings settings, Path folder) {
            return switch (this) {
                case NONE -> settings;
                case MUTUAL -> settings.withTls(PeerTls.create(folder));
                case AUTO -> settings.withTls(PeerTls.AUTO);
            };
        }
    }

    static Stream<Arguments> sides() {
        return Stream.of(
                Arguments.of(Implementation.GO, Implementation.JAVA, Upstream.V3_5_16, Tls.MUTUAL),
                Arguments.of(Implementation.JAVA, Implementation.GO, Upstream.V3_5_30, Tls.AUTO),
                Arguments.of(Implementation.GO, Implementation.JAVA, Upstream.V3_6, Tls.NONE),
                Arguments.of(Implementation.JAVA, Implementation.GO, Upstream.V3_6, Tls.MUTUAL),
                Arguments.of(Implementation.GO, Implementation.JAVA, Upstream.V3_7, Tls.MUTUAL),
                Arguments.of(Implementation.JAVA, Implementation.GO, Upstream.V3_7, Tls.NONE));
    }

    @ParameterizedTest(name = "{0} leads, {1} gets it, {2}, TLS: {3}")
    @MethodSource("sides")
    void aMemberThatIsBehindGetsTheDatabase(
            Implementation leads, Implementation behind, Upstream upstream, Tls tls)
            throws Exception {
        Settings settings =
                Settings.PLAIN.with(upstream.shortLogs()).with("--strict-reconfig-check=false");
        settings = tls.of(settings, dir.resolve("pki"));
        try (Cluster cluster = Cluster.start(dir, upstream, settings, leads, leads, behind)) {
            Node slow = cluster.node("m2");
            cluster.moveLeader(cluster.node("m0"));
            cluster.stop(slow);
            write(cluster, "away");
            cluster.restart(slow, behind);
            Eventually.until("a snapshot for " + slow, () -> gotSnapshot(slow));
            Agreement.await(cluster);

            write(cluster, "more");
            Node fresh = cluster.join("fresh", behind, true);
            cluster.promote(fresh);
            assertThat(gotSnapshot(fresh)).isTrue();
            Agreement.await(cluster);

            // The data from the snapshot must also be on the disk.
            cluster.stop(fresh);
            cluster.restart(fresh, behind);
            Agreement.await(cluster);
            cluster.moveLeader(fresh);
            write(cluster, "led");
            Agreement.await(cluster);
        }
    }

    private static boolean gotSnapshot(Node node) throws IOException {
        return Files.readString(node.log()).contains("\"msg\":\"applied snapshot\"");
    }

    private static void write(Cluster cluster, String name) {
        Endpoint e = cluster.endpoint(cluster.leader());
        for (int i = 0; i < WRITES; i++) {
            byte[] value = new byte[i % 20 == 0 ? LARGE_BYTES : 10];
            e.kv().put(
                            PutRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8(name + i % 7))
                                    .setValue(ByteString.copyFrom(value))
                                    .build());
        }
        cluster.ctl().run("lease", "grant", "600");
        cluster.ctl().run("user", "add", name, "--no-password");
    }
}
