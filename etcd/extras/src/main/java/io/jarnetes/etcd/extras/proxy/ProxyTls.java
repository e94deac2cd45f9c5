package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.tls.DialledTls;
import io.jarnetes.etcd.server.tls.ServedVersions;
import io.jarnetes.etcd.server.tls.TlsContexts;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The proxy's TLS settings towards members and towards clients. */
final class ProxyTls {
    private static final long DAYS_A_YEAR = 365;

    private final Flag<String> cert;
    private final Flag<String> key;
    private final Flag<String> ca;
    private final Flag<Boolean> insecure;
    private final Flag<String> servedCert;
    private final Flag<String> servedKey;
    private final Flag<String> clientsCa;
    private final Flag<Boolean> auto;
    private final Flag<String> revoked;
    private final Flag<String> min;
    private final Flag<String> max;
    private final Flag<List<String>> suites;
    private final Flag<Integer> years;
    private final Flag<String> data;

    ProxyTls(Flags flags) {
        cert = flags.string("cert", "", "Client certificate for connections to members (PEM).");
        key = flags.string("key", "", "Private key for --cert.");
        ca =
                flags.string(
                        "cacert",
                        "",
                        "Certificate authority that signed the members' certificates (PEM).");
        insecure =
                flags.bool(
                        "insecure-skip-tls-verify", false, "Accept any certificate from members.");
        servedCert = flags.string("cert-file", "", "Server certificate for clients (PEM).");
        servedKey = flags.string("key-file", "", "Private key for --cert-file.");
        clientsCa =
                flags.string(
                        "trusted-ca-file",
                        "",
                        "Certificate authority that signed the clients' certificates (PEM).");
        auto = flags.bool("auto-tls", false, "Create a self-signed certificate for clients.");
        revoked =
                flags.string(
                        "client-crl-file", "", "Revocation list (CRL) for clients' certificates.");
        min = flags.string("tls-min-version", "TLS1.2", "'TLS1.2' or 'TLS1.3'.");
        max = flags.string("tls-max-version", "", "'TLS1.2' or 'TLS1.3'; empty for the latest.");
        suites = flags.strings("listen-cipher-suites", List.of(), "Cipher suites for clients.");
        years =
                flags.integer(
                        "self-signed-cert-validity",
                        1,
                        "Years that the certificate of --auto-tls is valid.");
        data = flags.string("data-dir", "default.proxy", "Where --auto-tls keeps its certificate.");
    }

    Flag<String> membersCa() {
        return ca;
    }

    boolean isForMembers() {
        return members().isGiven();
    }

    private static void requirePair(Flag<String> one, Flag<String> other) {
        if (one.get().isEmpty() != other.get().isEmpty()) {
            throw new BootException(
                    "--" + one.name() + " and --" + other.name() + " must be given together");
        }
    }

    /** The context for connections to members. */
    SslContext dialled(String... protocols) {
        requirePair(cert, key);
        // With client certificates, members would take every client of the proxy for this user.
        String name =
                cert.get().isEmpty()
                        ? ""
                        : Subjects.commonName(Pem.certificates(Path.of(cert.get())).getFirst());
        if (!name.isEmpty()) {
            throw new BootException("cert has non empty Common Name (" + name + "): " + cert.get());
        }
        return members().context("--cacert", protocols);
    }

    void warnIfInsecure(Log log) {
        if (insecure.get()) {
            log.warn(
                    "--insecure-skip-tls-verify was given, this grpc proxy process skips authentication"
                            + " of etcd server TLS certificates. This option should be enabled only"
                            + " for testing purposes.");
        }
    }

    private static void requireVersion(Flag<String> flag) {
        try {
            ServedVersions.protocol(flag.get(), "", List.of());
        } catch (BootException e) {
            throw new BootException(flag.name() + " is invalid: " + e.getMessage(), e);
        }
    }

    private DialledTls members() {
        return new DialledTls(cert.get(), key.get(), ca.get(), insecure.get());
    }

    /** The context for connections from clients; null for plain connections. */
    @Nullable Supplier<SslContext> served(Backend own) {
        requirePair(servedCert, servedKey);
        requireVersion(min);
        requireVersion(max);
        if (!clientsCa.get().isEmpty() && servedCert.get().isEmpty() && !auto.get()) {
            // The port would be open to everybody, although an authority for clients was given.
            throw new BootException(
                    "cannot listen on TLS for " + own + ": KeyFile and CertFile are not presented");
        }
        if (auto.get() && years.get() < 1) {
            throw new BootException(
                    "selfSignedCertValidity is invalid,it should be greater than 0");
        }
        EtcdConfig.Tls files =
                new EtcdConfig.Tls(
                        Flag.path(servedCert),
                        Flag.path(servedKey),
                        Flag.path(clientsCa),
                        !clientsCa.get().isEmpty(),
                        auto.get(),
                        null,
                        new EtcdConfig.Admission(Flag.path(revoked), List.of(), List.of(), false),
                        ServedVersions.protocol(min.get(), max.get(), suites.get()));
        return new TlsContexts(
                        files,
                        Path.of(data.get(), "fixtures", "proxy"),
                        List.of(own.host()),
                        Duration.ofDays(DAYS_A_YEAR * years.get()))
                .server("h2", "http/1.1");
    }
}
