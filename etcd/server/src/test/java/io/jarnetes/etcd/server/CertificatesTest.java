package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.client.ClientTls;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.text.pem.Pem;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates of clients and peers, while members run. */
class CertificatesTest {
    private static final byte[] A = Keys.utf8("a");

    @TempDir Path dir;

    private Path file(String name) {
        return dir.resolve(name);
    }

    private EtcdConfig.Tls tls() {
        return TestConfigs.mutualTls(file("cert.pem"), file("key.pem"), file("ca.pem"));
    }

    /** All members change to another authority, file by file and without a restart. */
    @Test
    @Tag("slow")
    void certificatesAndAuthoritiesAreReloaded() throws Exception {
        CertificateAuthority old = TestPki.authority("old");
        CertificateAuthority next = TestPki.authority("next");
        TestPki.identity(old, file("cert.pem"), file("key.pem"), "127.0.0.1");
        TestPki.identity(old, file("old.pem"), file("old-key.pem"), "127.0.0.1");
        TestPki.identity(next, file("next.pem"), file("next-key.pem"), "127.0.0.1");
        TestPki.bundle(file("ca.pem"), old);
        try (TestCluster cluster =
                new TestCluster(dir, 3, "https", c -> TestConfigs.steady(c).withTls(tls(), tls()))
                        .startAll()) {
            Path both = file("both.pem");
            TestPki.bundle(both, old, next);
            await(client(cluster, both, "old").kv().put(A, A));
            TestPki.bundle(file("ca.pem"), old, next);
            TestPki.identity(next, file("cert.pem"), file("key.pem"), "127.0.0.1");
            TestPki.bundle(file("ca.pem"), next);
            // New connections need the new authority; existing ones stay open.
            Eventually.until(
                    "certificates of the old authority to be refused",
                    () -> !succeeds(cluster, both, "old"));
            Eventually.until(
                    "certificates of the new authority to be accepted",
                    () -> succeeds(cluster, both, "next"));
            int one = (cluster.leader() + 1) % 3;
            cluster.stop(one);
            cluster.start(one);
            int leader = cluster.leader();
            Eventually.until(
                    "connections to the restarted member with new certificates",
                    () -> cluster.server(leader).activePeers() == 2);
            await(client(cluster, both, "next").kv().put(A, A));
            assertThat(cluster.server(one).member().hasLeader()).isTrue();
        }
    }

    private EtcdClient client(TestCluster cluster, Path ca, String name) {
        List<URI> endpoints = cluster.endpoints();
        return cluster.client(
                endpoints, ClientTls.fromPem(ca, file(name + ".pem"), file(name + "-key.pem")));
    }

    private void assertAccepted(TestCluster cluster, String name) {
        try (EtcdClient client = client(cluster, file("ca.pem"), name)) {
            assertThat(await(client.kv().get(A)).count()).isZero();
        }
    }

    /** Gives up soon, so a busy machine can make the result false. */
    private boolean succeeds(TestCluster cluster, Path ca, String name) {
        try (EtcdClient client = client(cluster, ca, name)) {
            await(client.kv().withTimeout(java.time.Duration.ofSeconds(2)).get(A));
            return true;
        } catch (EtcdException e) {
            return false;
        }
    }

    /** The certificate itself is valid, but its authority has expired. */
    @Test
    void anExpiredAuthorityRefusesAllClients() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        CertificateAuthority old =
                CertificateAuthority.create(
                        "old",
                        false,
                        Algorithm.ECDSA_P256.generate(),
                        Duration.ofDays(1),
                        Clock.offset(Clock.systemUTC(), Duration.ofDays(-10)),
                        new SecureRandom());
        TestPki.bundle(file("ca.pem"), ca, old);
        TestPki.identity(ca, file("cert.pem"), file("key.pem"), "127.0.0.1");
        TestPki.identity(ca, file("new.pem"), file("new-key.pem"), "127.0.0.1");
        KeyPair keys = Algorithm.ECDSA_P256.generate();
        TestPki.write(
                old.issue(Profiles.etcdHealthcheckClient(), keys.getPublic(), Duration.ofDays(100)),
                keys,
                file("old.pem"),
                file("old-key.pem"));
        try (TestCluster cluster =
                new TestCluster(dir, 1, "https", c -> c.withTls(tls(), tls())).startAll()) {
            assertAccepted(cluster, "new");
            assertThat(succeeds(cluster, file("ca.pem"), "old")).isFalse();
            Eventually.until(
                    "the log line about the rejected connection",
                    () -> cluster.log(0).contains("certificate has expired or is not yet valid"));
        }
    }

    private static final Profile SERVER_ONLY =
            new Profile(
                    "server",
                    Profile.Authority.ETCD,
                    "server-only",
                    List.of(),
                    false,
                    Set.of(Profile.Usage.SERVER),
                    List.of("127.0.0.1"));

    /**
     * The members' server certificate can't be used as a client's, so connections to peers use
     * another one.
     */
    @Test
    void peerConnectionsUseTheClientCertificate() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.bundle(file("ca.pem"), ca);
        TestPki.identity(ca, SERVER_ONLY, file("cert.pem"), file("key.pem"));
        TestPki.identity(
                ca, Profiles.apiserverEtcdClient(), file("client.pem"), file("client-key.pem"));
        EtcdConfig.Tls peers =
                new EtcdConfig.Tls(
                        file("cert.pem"),
                        file("key.pem"),
                        file("ca.pem"),
                        true,
                        false,
                        new EtcdConfig.Dialling(file("client.pem"), file("client-key.pem")),
                        EtcdConfig.Admission.ALL,
                        Tls.Protocol.DEFAULT);
        try (TestCluster cluster =
                new TestCluster(dir, 2, "https", c -> c.withTls(tls(), peers)).startAll()) {
            await(client(cluster, file("ca.pem"), "client").kv().put(A, A));
        }
    }

    /** {@code --client-cert-allowed-hostname}: a refused certificate is logged with its names. */
    @Test
    void aCertificateMustNameAnAllowedHost() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.bundle(file("ca.pem"), ca);
        TestPki.identity(ca, file("cert.pem"), file("key.pem"), "127.0.0.1");
        TestPki.identity(ca, file("good.pem"), file("good-key.pem"), "admin.example");
        TestPki.identity(ca, file("bad.pem"), file("bad-key.pem"), "other.example", "10.0.0.9");
        EtcdConfig.Tls clients =
                tls().withAdmission(
                                new EtcdConfig.Admission(
                                        null, List.of(), List.of("admin.example"), false));
        try (TestCluster cluster =
                new TestCluster(dir, 1, "https", c -> c.withTls(clients, tls())).startAll()) {
            assertAccepted(cluster, "good");
            assertThat(succeeds(cluster, file("ca.pem"), "bad")).isFalse();
            Eventually.until(
                    "the log line about the rejected connection",
                    () -> cluster.log(0).contains("rejected connection on client endpoint"));
            assertThat(cluster.log(0))
                    .contains(
                            "\"ip-addresses\":[\"127.0.0.1\",\"::1\",\"10.0.0.9\"],"
                                    + "\"dns-names\":[\"localhost\",",
                            "\"other.example\"],"
                                    + "\"error\":\"client certificate authentication failed\"");
        }
    }

    /** {@code --peer-cert-allowed-cn}, for both sides of a connection. */
    @Test
    void peersNeedAnAllowedCommonName() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.bundle(file("ca.pem"), ca);
        TestPki.identity(ca, file("cert.pem"), file("key.pem"), "127.0.0.1");
        TestPki.identity(
                ca, Profiles.apiserverEtcdClient(), file("other.pem"), file("other-key.pem"));
        String name = Profiles.etcdPeer(List.of()).commonName();
        EtcdConfig.Tls peers =
                tls().withAdmission(
                                new EtcdConfig.Admission(null, List.of(name), List.of(), false));
        try (TestCluster cluster =
                new TestCluster(dir, 2, "https", c -> c.withTls(tls(), peers)).startAll()) {
            await(client(cluster, file("ca.pem"), "other").kv().put(A, A));
            URI peer = cluster.config(0).urls().listenPeer().getFirst();
            try (SSLSocket socket = connected(peer, "other")) {
                assertThatThrownBy(
                                () -> {
                                    socket.startHandshake();
                                    socket.getOutputStream()
                                            .write("GET /version HTTP/1.1\n".getBytes());
                                    socket.getInputStream().readAllBytes();
                                })
                        .isInstanceOf(IOException.class);
            }
            Eventually.until(
                    "the log line about the rejected connection",
                    () -> cluster.log(0).contains("rejected connection on peer endpoint"));
        }
    }

    /** With and without {@code --peer-skip-client-san-verification}. */
    @Test
    void peersMustConnectFromAnAddressOfTheirCertificate() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.bundle(file("ca.pem"), ca);
        TestPki.identity(ca, file("cert.pem"), file("key.pem"), "127.0.0.1");
        Profile elsewhere =
                new Profile(
                        "client",
                        Profile.Authority.ETCD,
                        "elsewhere",
                        List.of(),
                        false,
                        Set.of(Profile.Usage.CLIENT),
                        List.of("10.0.0.9"));
        TestPki.identity(ca, elsewhere, file("other.pem"), file("other-key.pem"));
        try (TestCluster cluster =
                new TestCluster(
                                Files.createDirectory(file("strict")),
                                1,
                                "https",
                                c -> c.withTls(tls(), tls()))
                        .startAll()) {
            URI peer = cluster.config(0).urls().listenPeer().getFirst();
            assertThatThrownBy(() -> version(peer, "other")).isInstanceOf(IOException.class);
            Eventually.until(
                    "the log line about the rejected connection",
                    () ->
                            cluster.log(0)
                                    .contains(
                                            "x509: certificate is valid for 10.0.0.9, not"
                                                    + " 127.0.0.1"));
            assertThat(version(peer, "cert")).contains("etcdserver");
        }
        EtcdConfig.Tls lenient =
                tls().withAdmission(new EtcdConfig.Admission(null, List.of(), List.of(), true));
        try (TestCluster cluster =
                new TestCluster(
                                Files.createDirectory(file("lenient")),
                                1,
                                "https",
                                c -> c.withTls(tls(), lenient))
                        .startAll()) {
            URI peer = cluster.config(0).urls().listenPeer().getFirst();
            assertThat(version(peer, "other")).contains("etcdserver");
        }
    }

    /** The response of a member to a peer with this certificate. */
    private String version(URI peer, String name) throws Exception {
        try (SSLSocket socket = connected(peer, name)) {
            socket.startHandshake();
            socket.getOutputStream()
                    .write("GET /version HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            if (answer.isEmpty()) {
                throw new EOFException("no answer");
            }
            return answer;
        }
    }

    /** {@code --client-crl-file}, read anew for each connection. */
    @Test
    void aRevokedCertificateIsRefused() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.bundle(file("ca.pem"), ca);
        TestPki.identity(ca, file("cert.pem"), file("key.pem"), "127.0.0.1");
        TestPki.identity(ca, file("one.pem"), file("one-key.pem"), "127.0.0.1");
        TestPki.revocations(file("crl.pem"));
        EtcdConfig.Tls clients =
                tls().withAdmission(
                                new EtcdConfig.Admission(
                                        file("crl.pem"), List.of(), List.of(), false));
        try (TestCluster cluster =
                new TestCluster(dir, 1, "https", c -> c.withTls(clients, tls())).startAll()) {
            assertAccepted(cluster, "one");
            X509Certificate one = Pem.certificates(file("one.pem")).getFirst();
            TestPki.revocations(file("crl.pem"), one.getSerialNumber());
            assertThat(succeeds(cluster, file("ca.pem"), "one")).isFalse();
            Eventually.until(
                    "the log line about the rejected connection",
                    () ->
                            cluster.log(0)
                                    .contains(
                                            "transport: certificate serial "
                                                    + one.getSerialNumber().toString(16)
                                                    + " revoked"));
        }
    }

    /** {@code --tls-max-version} and {@code --cipher-suites}. */
    @Test
    void tlsVersionsAndCipherSuitesAreConfigurable() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.bundle(file("ca.pem"), ca);
        TestPki.identity(ca, file("cert.pem"), file("key.pem"), "127.0.0.1");
        String suite = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
        EtcdConfig.Tls clients =
                new EtcdConfig.Tls(
                        file("cert.pem"),
                        file("key.pem"),
                        file("ca.pem"),
                        true,
                        false,
                        null,
                        EtcdConfig.Admission.ALL,
                        new Tls.Protocol(List.of("TLSv1.2"), List.of(suite)));
        try (TestCluster cluster =
                        new TestCluster(dir, 1, "https", c -> c.withTls(clients, tls()))
                                .startAll();
                SSLSocket socket = connected(cluster.endpoints().getFirst(), "cert")) {
            socket.startHandshake();
            assertThat(socket.getSession().getProtocol()).isEqualTo("TLSv1.2");
            assertThat(socket.getSession().getCipherSuite()).isEqualTo(suite);
        }
    }

    /** A connection with the certificate in {@code NAME.pem}. */
    private SSLSocket connected(URI url, String name) throws Exception {
        String key = name.equals("cert") ? "key.pem" : name + "-key.pem";
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "own",
                Pem.privateKey(file(key)),
                new char[0],
                Pem.certificates(file(name + ".pem")).toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys.getKeyManagers(),
                new TrustManager[] {Tls.trust(Pem.certificates(file("ca.pem")), false)},
                null);
        return (SSLSocket) context.getSocketFactory().createSocket(url.getHost(), url.getPort());
    }
}
