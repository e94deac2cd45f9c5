package io.jarnetes.tests.etcd.mixed.cluster;

import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.Profiles;
import io.jarnetes.tests.support.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;

/**
 * TLS between peers.
 *
 * @param flags the flags of every member
 */
public record PeerTls(List<String> flags) {

    /** Stands for the member's name in a flag. */
    public static final String MEMBER = "MEMBER_NAME";

    /** Every member creates its own certificate, and none is verified. */
    public static final PeerTls AUTO = new PeerTls(List.of("--peer-auto-tls"));

    /** Mutual TLS with new certificates. */
    public static PeerTls create(Path folder) {
        PkiDirectory pki = new PkiDirectory(folder, Clock.systemUTC(), new SecureRandom());
        pki.issue(PkiOptions.workshop(), List.of(Profiles.etcdPeer(List.of("127.0.0.1"))));
        return mutual(
                pki.certificate("etcd/ca"), pki.certificate("etcd/peer"), pki.key("etcd/peer"));
    }

    /**
     * Mutual TLS with RSA certificates whose key usage is only encipherment, as in many
     * instructions.
     */
    public static PeerTls enciphering(Path folder) throws Exception {
        Files.createDirectories(folder);
        String rsa = "RSA -pkeyopt rsa_keygen_bits:2048";
        OpenSsl.certificate(folder, "ca", rsa, "ca", 3, "basicConstraints=CA:TRUE");
        OpenSsl.certificate(
                folder,
                "peer",
                rsa,
                "ca",
                3,
                "keyUsage=keyEncipherment,dataEncipherment\nsubjectAltName=IP:127.0.0.1");
        return mutual(
                folder.resolve("ca.crt"), folder.resolve("peer.crt"), folder.resolve("peer.key"));
    }

    public static PeerTls mutual(Path ca, Path certificate, Path key) {
        return new PeerTls(
                List.of(
                        "--peer-trusted-ca-file=" + ca,
                        "--peer-cert-file=" + certificate,
                        "--peer-key-file=" + key,
                        "--peer-client-cert-auth"));
    }
}
