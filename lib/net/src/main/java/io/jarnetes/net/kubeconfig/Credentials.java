package io.jarnetes.net.kubeconfig;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The present token and certificates of a {@link KubeConfig}. They follow its files, and its plugin
 * runs again when what it issued has expired or was refused.
 */
public final class Credentials implements Login {
    private final ClusterEntry cluster;
    private final UserEntry user;
    private final Supplier<String> token;
    private final Supplier<Optional<Tls.Identity>> identity;
    private final Supplier<Optional<List<X509Certificate>>> authorities;
    private volatile ExecPlugin.Issued issued =
            new ExecPlugin.Issued(Source.NONE, Optional.empty(), Instant.MIN);
    private volatile boolean refused;

    /** Sets up TLS for one kind of client. */
    @FunctionalInterface
    public interface TlsMaker<T> {
        /**
         * @param identity null for no client certificate
         * @param authorities null to accept any server
         */
        T make(Tls.@Nullable Identity identity, @Nullable List<X509Certificate> authorities);
    }

    private record Made<T>(List<?> from, T tls) {}

    Credentials(ClusterEntry cluster, UserEntry user) {
        this.cluster = cluster;
        this.user = user;
        this.token = Source.follow(() -> token(user.token()), user.token());
        boolean secure = Urls.isHttps(URI.create(cluster.server()));
        this.identity =
                secure
                        ? Source.follow(user::identity, user.certificate(), user.key())
                        : Optional::empty;
        this.authorities =
                secure ? Source.follow(cluster::authorities, cluster.authority()) : Optional::empty;
    }

    /** A file is empty while it is rewritten. Then the old token stays in use. */
    private static String token(Source source) {
        String text = source.text().strip();
        if (text.isEmpty() && source.isSet()) {
            throw new TlsException("read empty token from file " + GoQuote.of(source.toString()));
        }
        return text;
    }

    @Override
    public List<Map.Entry<String, String>> headers() throws IOException {
        List<Map.Entry<String, String>> headers = new ArrayList<>(user.impersonation());
        ExecPlugin plugin = user.plugin();
        String bearer = plugin == null ? token.get() : renewed(plugin).token().text();
        String authorization = bearer.isEmpty() ? user.basic().text() : "Bearer " + bearer;
        if (!authorization.isEmpty()) {
            headers.add(Map.entry("Authorization", authorization));
        }
        return headers;
    }

    private synchronized ExecPlugin.Issued renewed(ExecPlugin plugin) throws IOException {
        if (refused || Instant.now().isAfter(issued.expires())) {
            issued = plugin.run(cluster);
            refused = false;
        }
        return issued;
    }

    @Override
    public void answered(int status) {
        if (status == 401) {
            refused = true;
        }
    }

    /**
     * Supplies the same object until a certificate changes. It never waits for a plugin, so call
     * {@link #headers} first.
     */
    public <T> Supplier<T> tls(TlsMaker<T> maker) {
        AtomicReference<Made<T>> last = new AtomicReference<>();
        return () -> {
            Optional<Tls.Identity> own = issued.identity().or(identity);
            Optional<List<X509Certificate>> trusted = authorities.get();
            List<?> from = List.of(own, trusted);
            Made<T> made = last.get();
            if (made == null || !made.from.equals(from)) {
                made = new Made<>(from, maker.make(own.orElse(null), trusted.orElse(null)));
                last.set(made);
            }
            return made.tls;
        };
    }
}
