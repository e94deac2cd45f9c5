package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.server.reviews.CaBundles;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * TLS for the server of one APIService. An invalid {@code caBundle} fails each call, so that the
 * API shows as unavailable.
 */
final class ApiServiceTls implements RemoteServer.TlsSource {
    private final JsonNode spec;
    private final @Nullable Supplier<Tls.Identity> identities;
    private Tls.@Nullable Identity identity;
    private @Nullable SocketTls tls;

    ApiServiceTls(JsonNode spec, @Nullable Supplier<Tls.Identity> identities) {
        this.spec = spec;
        this.identities = identities;
    }

    @Override
    public synchronized SocketTls current() throws IOException {
        Tls.Identity now = identities == null ? null : identities.get();
        if (tls == null || !Objects.equals(now, identity)) {
            tls = new SocketTls(now, authorities());
            identity = now;
        }
        return tls;
    }

    private @Nullable List<X509Certificate> authorities() throws IOException {
        if (Trees.flag(spec, "insecureSkipTLSVerify")) {
            return null;
        }
        String pem = CaBundles.pem(spec);
        return pem == null ? Tls.systemAuthorities() : Pem.certificates(pem, "caBundle");
    }
}
