package io.jarnetes.kubeclient;

import io.jarnetes.base.tls.AnyCertificate;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import io.jarnetes.net.kubeconfig.Credentials;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.pem.TlsException;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The TLS context of a client, which follows changes of its certificates. */
final class ClientTls {
    private static final String[] PROTOCOLS = {"h2", "http/1.1"};

    private ClientTls() {}

    /** Supplies null for a server without TLS. */
    static Supplier<@Nullable SslContext> of(KubeConfig config, Credentials credentials)
            throws IOException {
        if (!Urls.isHttps(URI.create(config.server()))) {
            return () -> null;
        }
        Supplier<SslContext> contexts = credentials.tls(ClientTls::context);
        try {
            // The first one loads libraries, which must not happen on the network thread.
            var _ = contexts.get();
        } catch (TlsException e) {
            throw new IOException(e.getMessage(), e);
        }
        return contexts::get;
    }

    private static SslContext context(
            Tls.@Nullable Identity identity, @Nullable List<X509Certificate> authorities) {
        return authorities == null
                ? Tls.client(identity, new AnyCertificate(), PROTOCOLS)
                : Tls.client(identity, authorities, PROTOCOLS);
    }
}
