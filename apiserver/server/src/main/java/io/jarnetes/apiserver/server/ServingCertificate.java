package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.AltNames;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.pki.PkiException;
import io.jarnetes.pki.SelfSigned;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The server's certificate: the given one, or one that it makes and keeps in --cert-dir. */
final class ServingCertificate {

    private final Supplier<SslContext> contexts;
    private final List<Supplier<Named>> named;

    /** A certificate of {@code --tls-sni-cert-key}. Its hosts are replaced with it. */
    private record Named(List<String> hosts, SslContext context) {}

    private ServingCertificate(Supplier<SslContext> contexts, List<Supplier<Named>> named) {
        this.contexts = contexts;
        this.named = named;
    }

    /**
     * @throws IOException when a made certificate can't be written
     * @throws io.jarnetes.text.pem.TlsException when a given one can't be read
     */
    static ServingCertificate of(ApiServerConfig.Serving serving, InetAddress advertise, Log log)
            throws IOException {
        List<Supplier<Named>> named = named(serving);
        Path certificate = serving.certificate();
        Path key = serving.key();
        Path directory = serving.certDirectory();
        if (certificate == null || key == null) {
            if (directory == null) {
                SelfSigned made =
                        SelfSigned.make(
                                made(serving, advertise), Clock.systemUTC(), new SecureRandom());
                SslContext context =
                        context(
                                new Tls.Identity(made.chain(), made.keys().getPrivate()),
                                serving.protocols());
                return new ServingCertificate(() -> context, named);
            }
            certificate = directory.resolve("apiserver.crt");
            key = directory.resolve("apiserver.key");
            if (ensure(certificate, key, made(serving, advertise))) {
                log.info("Generated self-signed cert (" + certificate + ", " + key + ")");
            }
        }
        return new ServingCertificate(files(certificate, key, serving), named);
    }

    private static Supplier<SslContext> files(
            Path certificate, Path key, ApiServerConfig.Serving serving) {
        return new Followed<>(
                List.of(certificate, key),
                () -> context(Tls.Identity.read(certificate, key), serving.protocols()));
    }

    private static List<Supplier<Named>> named(ApiServerConfig.Serving serving) {
        List<Supplier<Named>> named = new ArrayList<>();
        for (ApiServerConfig.NamedCertificate each : serving.named()) {
            named.add(
                    new Followed<>(
                            List.of(each.certificate(), each.key()),
                            () -> {
                                Tls.Identity identity =
                                        Tls.Identity.read(each.certificate(), each.key());
                                List<String> hosts =
                                        each.hosts().isEmpty()
                                                ? hosts(identity.chain().getFirst())
                                                : each.hosts();
                                return new Named(
                                        hosts.stream()
                                                .map(host -> host.toLowerCase(Locale.ROOT))
                                                .toList(),
                                        context(identity, serving.protocols()));
                            }));
        }
        return named;
    }

    /** The DNS names of a certificate, and its common name. */
    private static List<String> hosts(X509Certificate certificate) {
        List<String> hosts = new ArrayList<>();
        if (!Subjects.commonName(certificate).isEmpty()) {
            hosts.add(Subjects.commonName(certificate));
        }
        hosts.addAll(AltNames.of(certificate).dns());
        return hosts;
    }

    /** Whether the certificate depends on the host that a client asks for. */
    boolean isNamed() {
        return !named.isEmpty();
    }

    /** The context for a client that asks for a host, or for none. */
    SslContext context(@Nullable String host) {
        String name = host == null ? "" : host.toLowerCase(Locale.ROOT);
        List<Named> now = named.stream().map(Supplier::get).toList();
        // If several certificates have the same name, the first one is used.
        return Stream.of(name, "*" + name.substring(Math.max(0, name.indexOf('.'))))
                .flatMap(wanted -> now.stream().filter(each -> each.hosts().contains(wanted)))
                .map(Named::context)
                .findFirst()
                .orElseGet(contexts);
    }

    /** Any client certificate is taken here; authentication verifies it. */
    private static SslContext context(Tls.Identity identity, ApiServerConfig.Protocols protocols) {
        String[] names =
                protocols.http2() ? new String[] {"h2", "http/1.1"} : new String[] {"http/1.1"};
        return Tls.server(identity, protocols.tls(), names);
    }

    /** The hosts that a made certificate is for; the first names it. */
    private static List<String> made(ApiServerConfig.Serving serving, InetAddress advertise) {
        Set<String> hosts = new LinkedHashSet<>();
        if (!serving.externalHost().isEmpty()) {
            hosts.add(serving.externalHost());
        }
        hosts.add(advertise.getHostAddress());
        hosts.addAll(
                List.of("kubernetes.default.svc", "kubernetes.default", "kubernetes", "localhost"));
        hosts.add(InetAddress.getLoopbackAddress().getHostAddress());
        return List.copyOf(hosts);
    }

    private static boolean ensure(Path certificate, Path key, List<String> hosts)
            throws IOException {
        try {
            return SelfSigned.ensure(
                    certificate, key, hosts, Clock.systemUTC(), new SecureRandom());
        } catch (PkiException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
