package io.jarnetes.kubeclient.component;

import io.jarnetes.base.TimedCache;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs for client certificates that the API server publishes. They are read when a client shows
 * a certificate, which on most ports never happens. While they can't be read, the last ones stay.
 */
final class ClientAuthorities implements Supplier<Optional<X509TrustManager>> {
    private static final String CONFIG_MAP =
            "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ApiClient client;
    private final Log log;
    private final TimedCache<String, Optional<X509TrustManager>> cache =
            new TimedCache<>(_ -> FRESH, System::nanoTime);
    private volatile Optional<X509TrustManager> last = Optional.empty();
    private volatile boolean failing;

    private ClientAuthorities(ApiClient client, Log log) {
        this.client = client.withTimeout(PATIENCE);
        this.log = log;
    }

    /**
     * The verifier that the settings ask for. It is empty while no CA is known.
     *
     * @throws IOException if {@code --client-ca-file} can't be used
     */
    static Supplier<Optional<X509TrustManager>> of(Delegation settings, ApiClient client, Log log)
            throws IOException {
        Path file = settings.clientCa();
        if (file == null) {
            return settings.lookUp() ? new ClientAuthorities(client, log) : Optional::empty;
        }
        try {
            return new Followed<>(
                    List.of(file), () -> Optional.of(Tls.trust(Pem.certificates(file), false)));
        } catch (TlsException e) {
            throw new IOException("unable to load client CA provider: " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<X509TrustManager> get() {
        return cache.get(CONFIG_MAP, RuntimeException.class, this::read);
    }

    private Optional<X509TrustManager> read() {
        try {
            String pem = Trees.text(client.get(CONFIG_MAP), "data", "client-ca-file");
            last = Optional.of(Tls.trust(Pem.certificates(pem, "client-ca-file"), false));
            failing = false;
        } catch (ApiException | TlsException e) {
            if (!failing) {
                log.warn(
                        "Can't read the CAs of clients", "from", CONFIG_MAP, "err", e.getMessage());
            }
            failing = true;
        }
        return last;
    }
}
