package io.jarnetes.tests.etcd.mixed;

import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.PeerTls;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Peers with certificates that Go accepts and BoringSSL doesn't. */
@Tag("etcd")
final class PeerCertificatesPeersTest {
    @TempDir private Path dir;

    /** Upstream creates certificates with the curve P-521. The members are replaced one by one. */
    @Test
    void membersWithAutoTlsAreReplaced() throws Exception {
        Settings settings = Settings.PLAIN.withTls(PeerTls.AUTO);
        try (Cluster cluster =
                Cluster.start(
                        dir,
                        Upstream.V3_5_30,
                        settings,
                        Implementation.GO,
                        Implementation.GO,
                        Implementation.GO)) {
            for (Node node : cluster.nodes()) {
                cluster.stop(node);
                cluster.restart(node, Implementation.JAVA);
                cluster.ctl(node).run("put", node.name(), "exchanged");
                Agreement.await(cluster);
            }
        }
    }

    @Test
    void certificatesForEnciphermentOnlyWorkBetweenPeers() throws Exception {
        Settings settings = Settings.PLAIN.withTls(PeerTls.enciphering(dir.resolve("pki")));
        try (Cluster cluster =
                Cluster.start(
                        dir,
                        Upstream.V3_5_30,
                        settings,
                        Implementation.JAVA,
                        Implementation.JAVA,
                        Implementation.GO)) {
            cluster.ctl().run("put", "a", "b");
            Agreement.await(cluster);
        }
    }
}
