package io.jarnetes.base.tls;

import io.jarnetes.base.tls.context.ClientContext;
import io.jarnetes.base.tls.context.FollowingContext;
import io.jarnetes.base.tls.context.HelloReader;
import io.jarnetes.base.tls.context.ServerContext;
import io.jarnetes.base.tls.context.TwoEngines;
import io.jarnetes.text.pem.Certificates;
import io.jarnetes.text.pem.KeyMatch;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Netty TLS contexts from certificates and keys, for TLS 1.2 and 1.3. BoringSSL does the work where
 * it can, and the JDK's engine where a certificate asks for it ({@link TwoEngines}).
 */
public final class Tls {

    /** The JDK would keep 20,480, long after they have expired. */
    private static final int MOST_SESSIONS = 100;

    private Tls() {}

    /**
     * Which versions of TLS and which cipher suites to use.
     *
     * @param versions {@code TLSv1.3}, {@code TLSv1.2}
     * @param cipherSuites the standard's names; suites that the library lacks are left out; empty
     *     for the library's own choice
     */
    public record Protocol(List<String> versions, List<String> cipherSuites) {
        /** TLS 1.2 and 1.3, with the library's own choice of suites. */
        public static final Protocol DEFAULT =
                new Protocol(List.of("TLSv1.3", "TLSv1.2"), List.of());

        public Protocol {
            versions = List.copyOf(versions);
            cipherSuites = List.copyOf(cipherSuites);
        }

        /** Whether only BoringSSL can speak it: the JDK has disabled RSA key exchange. */
        private boolean needsBoringSsl() {
            return !cipherSuites.isEmpty()
                    && cipherSuites.stream().allMatch(suite -> suite.startsWith("TLS_RSA_"));
        }

        private void on(SslContextBuilder builder) {
            builder.protocols(versions.toArray(String[]::new));
            if (!cipherSuites.isEmpty()) {
                builder.ciphers(cipherSuites, SupportedCipherSuiteFilter.INSTANCE);
            }
        }
    }

    /** A certificate chain, leaf first, and its key. */
    public record Identity(List<X509Certificate> chain, PrivateKey key) {

        private static final int DIGITAL_SIGNATURE = 0;
        private static final int MOST_RSA_BITS = 4096;
        private static final int MOST_CURVE_BITS = 384;

        public Identity {
            chain = List.copyOf(chain);
        }

        /**
         * The identity in two files.
         *
         * @throws TlsException when one can't be read, or the key is another certificate's
         */
        public static Identity read(Path certificate, Path key) {
            return parse(
                    Pem.read(certificate), certificate.toString(), Pem.read(key), key.toString());
        }

        /**
         * The identity in two texts; {@code certificateName} and {@code keyName} are for errors.
         */
        public static Identity parse(
                String certificate, String certificateName, String key, String keyName) {
            List<X509Certificate> chain = Pem.certificates(certificate, certificateName);
            return new Identity(
                    chain, KeyMatch.keyOf(chain.getFirst(), certificateName, key, keyName));
        }

        /** Whether BoringSSL can sign with it, and accepts it as the other side's certificate. */
        boolean isUsual() {
            X509Certificate leaf = chain.getFirst();
            boolean[] usage = leaf.getKeyUsage();
            boolean signs = usage == null || usage[DIGITAL_SIGNATURE];
            return signs
                    && switch (leaf.getPublicKey()) {
                        case RSAKey rsa -> rsa.getModulus().bitLength() <= MOST_RSA_BITS;
                        case ECKey ec -> ec.getParams().getOrder().bitLength() <= MOST_CURVE_BITS;
                        default -> false;
                    };
        }
    }

    static {
        Certificates.useInHandshakes();
        // The JDK accepts chains of 8 and 10 certificates; some files contain far more than the
        // chain needs.
        setDefault("jdk.tls.server.maxInboundCertificateChainLength", "100");
        setDefault("jdk.tls.client.maxInboundCertificateChainLength", "100");
        // The JDK reads the certificates in a session ticket with its own parser. If that refuses
        // one, a handshake of TLS 1.2 fails.
        setDefault("jdk.tls.server.enableSessionTicketExtension", "false");
    }

    private static void setDefault(String property, String value) {
        System.getProperties().putIfAbsent(property, value);
    }

    /**
     * The handler that goes before a server's other handlers.
     *
     * @param context of {@link #server}
     */
    public static ChannelHandler serverHandler(SslContext context, ByteBufAllocator allocator) {
        return context instanceof ServerContext both
                ? new HelloReader(both)
                : context.newHandler(allocator);
    }

    /**
     * Must be called for each failed handshake of a client.
     *
     * @param context of {@link #client}
     * @return whether to dial again at once, because the next handshake will use another engine
     */
    public static boolean retryAfter(@Nullable SslContext context, Throwable failure) {
        return switch (context) {
            case ClientContext client -> client.learnsFrom(failure);
            case FollowingContext following -> retryAfter(following.current(), failure);
            case null, default -> false;
        };
    }

    /**
     * A context for callers who keep one for all their connections.
     *
     * @param contexts asked for each connection, such as a {@link Followed}
     */
    public static SslContext following(Supplier<SslContext> contexts) {
        return new FollowingContext(contexts);
    }

    /**
     * A server's context.
     *
     * @param clientAuthorities what client certificates are verified against; empty takes any where
     *     {@code auth} is OPTIONAL without verifying (never do that for a decision)
     * @param protocols for ALPN, best first ({@code h2}, {@code http/1.1}); none for no ALPN
     */
    public static SslContext server(
            Identity identity,
            List<X509Certificate> clientAuthorities,
            ClientAuth auth,
            String... protocols) {
        // Accepted unverified, for a server that verifies certificates later, as with Go's
        // RequestClientCert.
        TrustManager trust =
                clientAuthorities.isEmpty()
                        ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]
                        : trust(clientAuthorities, false);
        return server(
                identity,
                auth,
                auth == ClientAuth.NONE ? null : trust,
                Protocol.DEFAULT,
                protocols);
    }

    /**
     * A server's context with a trust manager of its own.
     *
     * @param trust decides which clients may connect; null to ask for no certificates
     */
    public static SslContext server(
            Identity identity,
            @Nullable X509ExtendedTrustManager trust,
            Protocol protocol,
            String... protocols) {
        return server(
                identity,
                trust == null ? ClientAuth.NONE : ClientAuth.REQUIRE,
                trust,
                protocol,
                protocols);
    }

    /**
     * A server's context that takes any client certificate unverified, as Go's {@code
     * RequestClientCert}: whoever reads it there has to verify it.
     */
    public static SslContext server(Identity identity, Protocol protocol, String... protocols) {
        return server(
                identity,
                ClientAuth.OPTIONAL,
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0],
                protocol,
                protocols);
    }

    private static SslContext server(
            Identity identity,
            ClientAuth auth,
            @Nullable TrustManager trust,
            Protocol protocol,
            String... protocols) {
        Function<SslProvider, SslContext> maker =
                provider -> {
                    SslContextBuilder builder =
                            SslContextBuilder.forServer(keys(identity, provider))
                                    .clientAuth(auth)
                                    .sslProvider(provider)
                                    // Keeps sessions short, since resuming one skips the check
                                    // whether a certificate has expired.
                                    .sessionTimeout(1)
                                    .sessionCacheSize(MOST_SESSIONS);
                    if (trust != null) {
                        builder.trustManager(GoAlerts.around(trust, provider));
                    }
                    protocol.on(builder);
                    return build(builder, protocols);
                };
        if (!OpenSsl.isAvailable() || !identity.isUsual()) {
            return maker.apply(SslProvider.JDK);
        }
        SslContext fast = maker.apply(SslProvider.OPENSSL);
        return trust == null || protocol.needsBoringSsl()
                ? fast
                : new ServerContext(fast, () -> maker.apply(SslProvider.JDK));
    }

    /**
     * A client's context; the server's certificate must name the host that is dialled.
     *
     * @param identity the client certificate, or null for none
     */
    public static SslContext client(
            @Nullable Identity identity, List<X509Certificate> authorities, String... protocols) {
        return client(identity, trust(authorities, true), protocols);
    }

    /** A client's context with a trust manager of its own. */
    public static SslContext client(
            @Nullable Identity identity, X509ExtendedTrustManager trust, String... protocols) {
        return client(identity, trust, Protocol.DEFAULT, protocols);
    }

    /** A client's context with a trust manager and a protocol of its own. */
    public static SslContext client(
            @Nullable Identity identity,
            X509ExtendedTrustManager trust,
            Protocol protocol,
            String... protocols) {
        Function<SslProvider, SslContext> maker =
                provider -> {
                    SslContextBuilder builder =
                            SslContextBuilder.forClient()
                                    .trustManager(GoAlerts.around(trust, provider))
                                    .endpointIdentificationAlgorithm(null)
                                    .sslProvider(provider);
                    if (provider == SslProvider.OPENSSL) {
                        builder.option(OpenSslContextOption.GROUPS, ServerContext.GROUPS);
                    }
                    protocol.on(builder);
                    if (identity != null) {
                        builder.keyManager(keys(identity, provider));
                    }
                    return build(builder, protocols);
                };
        if (!OpenSsl.isAvailable() || identity != null && !identity.isUsual()) {
            return maker.apply(SslProvider.JDK);
        }
        return new ClientContext(
                maker.apply(SslProvider.OPENSSL), () -> maker.apply(SslProvider.JDK));
    }

    /**
     * A trust manager that verifies against these authorities by Go's rules.
     *
     * @param hostNames whether a server's certificate must name the host that was dialled
     */
    public static X509ExtendedTrustManager trust(
            List<X509Certificate> authorities, boolean hostNames) {
        return new GoTrustManager(authorities, hostNames);
    }

    /** The system's CAs, for servers whose CA nobody names. */
    public static List<X509Certificate> systemAuthorities() {
        return SystemAuthorities.OfThisProcess.ALL;
    }

    private static KeyManagerFactory keys(Identity identity, SslProvider provider) {
        KeyManagerFactory factory = new OneKey(identity).factory();
        // Hands the key to BoringSSL once, not for each connection.
        return provider == SslProvider.OPENSSL
                ? new OpenSslCachingX509KeyManagerFactory(factory)
                : factory;
    }

    /** Whether a certificate names a host or an address, by Go's rules. */
    public static boolean names(X509Certificate certificate, String host) {
        try {
            Hosts.verify(certificate, host);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private static SslContext build(SslContextBuilder builder, String... protocols) {
        if (protocols.length > 0) {
            builder.applicationProtocolConfig(
                    new ApplicationProtocolConfig(
                            ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                            protocols));
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new TlsException("TLS can't be set up: " + e.getMessage(), e);
        }
    }
}
