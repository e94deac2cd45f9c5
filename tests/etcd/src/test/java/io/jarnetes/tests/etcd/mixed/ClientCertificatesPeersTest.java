package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.etcd.mixed.cluster.Etcdctl;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upstream's etcdctl with certificates as they are common in practice, against our member. */
@Tag("etcd")
final class ClientCertificatesPeersTest {
    private static final String RSA = "RSA -pkeyopt rsa_keygen_bits:2048";
    private static final String P521 = "EC -pkeyopt ec_paramgen_curve:P-521";

    @TempDir private Path dir;

    private void certificate(String name, String algorithm, String usage) throws Exception {
        OpenSsl.certificate(
                dir, name, algorithm, "ca", 3, "subjectAltName=IP:127.0.0.1\nkeyUsage=" + usage);
    }

    private Etcdctl ctl(String url, String certificate, String key) {
        return new Etcdctl(
                Upstream.V3_5_30.etcdctl(),
                List.of(
                        "--endpoints=" + url,
                        "--command-timeout=5s",
                        "--cacert=" + dir.resolve("ca.crt"),
                        "--cert=" + dir.resolve(certificate),
                        "--key=" + dir.resolve(key)));
    }

    @Test
    void certificatesThatGoAcceptsWork() throws Exception {
        OpenSsl.certificate(dir, "ca", RSA, "ca", 3, "basicConstraints=CA:TRUE");
        certificate("server", RSA, "keyEncipherment,dataEncipherment");
        certificate("enciphering", RSA, "keyEncipherment,dataEncipherment");
        certificate("p521", P521, "digitalSignature");
        certificate("ed25519", "ED25519", "digitalSignature");
        // A file with one certificate too many.
        Files.writeString(
                dir.resolve("surplus.crt"),
                Files.readString(dir.resolve("p521.crt"))
                        + Files.readString(dir.resolve("server.crt"))
                        + Files.readString(dir.resolve("ca.crt")));
        Place place = Place.free(dir);
        String url = "https://127.0.0.1:" + place.clientPort();
        try (var _ =
                Server.start(
                        ServerProgram.OURS,
                        place,
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--cert-file=" + dir.resolve("server.crt"),
                        "--key-file=" + dir.resolve("server.key"),
                        "--trusted-ca-file=" + dir.resolve("ca.crt"),
                        "--client-cert-auth")) {
            for (String name : List.of("enciphering", "p521", "ed25519")) {
                ctl(url, name + ".crt", name + ".key").run("put", "a", name);
            }
            ctl(url, "surplus.crt", "p521.key").run("put", "a", "surplus");
            assertThat(ctl(url, "p521.crt", "p521.key").run("get", "a")).contains("surplus");
        }
    }
}
