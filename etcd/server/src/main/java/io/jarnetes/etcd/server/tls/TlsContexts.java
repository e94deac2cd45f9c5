package io.jarnetes.etcd.server.tls;

import io.jarnetes.base.tls.AnyCertificate;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** TLS contexts from a member's files, which are created again when the files change. */
public final class TlsContexts {
    private final EtcdConfig.Tls config;
    private final boolean selfSigned;
    private @Nullable SslContext anonymous;

    /**
     * @param directory where to create a self-signed certificate ({@code --auto-tls}, {@code
     *     --peer-auto-tls})
     * @param hosts the hosts in that certificate
     * @param validity how long that certificate is valid
     */
    public TlsContexts(
            EtcdConfig.Tls config, Path directory, List<String> hosts, Duration validity) {
        this.selfSigned = config.auto() && config.cert() == null;
        this.config = selfSigned ? made(config, directory, hosts, validity) : config;
    }

    private static EtcdConfig.Tls made(
            EtcdConfig.Tls config, Path directory, List<String> hosts, Duration validity) {
        Path certificate = directory.resolve("cert.pem");
        Path key = directory.resolve("key.pem");
        SelfSigned.ensure(certificate, key, hosts, validity, Clock.systemUTC(), new SecureRandom());
        return config.withIdentity(certificate, key);
    }

    /** The context for incoming connections; null if no certificate is configured. */
    public @Nullable Supplier<SslContext> server(String... protocols) {
        Path certificate = config.cert();
        Path key = config.key();
        if (certificate == null || key == null) {
            return null;
        }
        return new Followed<>(
                files(certificate, key),
                () ->
                        Tls.server(
                                Tls.Identity.read(certificate, key),
                                clients(),
                                config.protocol(),
                                protocols));
    }

    /**
     * The check of clients' certificates. Like in upstream, both an authority alone and
     * --client-cert-auth make the server ask for them. With a self-signed certificate and no
     * authority it doesn't ask, because it couldn't verify the name in the answer.
     */
    private @Nullable X509ExtendedTrustManager clients() {
        if (config.trustedCa() == null && (selfSigned || !config.clientCertAuth())) {
            return null;
        }
        return CertificatePolicy.ofClients(Tls.trust(authorities(), false), config.admission());
    }

    private List<X509Certificate> authorities() {
        Path ca = config.trustedCa();
        return ca == null ? Tls.systemAuthorities() : Pem.certificates(ca);
    }

    /** The context for connections to peers; called for each connection. */
    Supplier<@Nullable SslContext> client() {
        EtcdConfig.Dialling dialling = config.dialling();
        Path certificate = dialling == null ? config.cert() : dialling.cert();
        Path key = dialling == null ? config.key() : dialling.key();
        if (certificate == null || key == null) {
            return this::anonymous;
        }
        Followed<SslContext> contexts =
                new Followed<>(
                        files(certificate, key),
                        () ->
                                Tls.client(
                                        Tls.Identity.read(certificate, key),
                                        servers(),
                                        config.protocol()));
        return contexts::get;
    }

    /** For a member without a certificate whose peers have one, as on a cluster's way to TLS. */
    private synchronized SslContext anonymous() {
        if (anonymous == null) {
            anonymous = Tls.client(null, servers(), config.protocol());
        }
        return anonymous;
    }

    private X509ExtendedTrustManager servers() {
        return selfSigned && config.trustedCa() == null
                ? new AnyCertificate()
                : CertificatePolicy.ofServers(Tls.trust(authorities(), true), config.admission());
    }

    private List<Path> files(Path certificate, Path key) {
        Path ca = config.trustedCa();
        return ca == null ? List.of(certificate, key) : List.of(certificate, key, ca);
    }
}
