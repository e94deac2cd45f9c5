package io.jarnetes.apiserver.server.authentication;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies client certificates against a file of certificate authorities, by Go's rules. The file
 * is read again when it changes.
 */
public final class ClientCertificates {

    private static final long LOOK_MILLIS = 1_000;

    private final Supplier<String> source;
    private final String name;
    private final Clock clock;
    private volatile @Nullable Loaded loaded;

    /** How many verified chains are remembered; further ones are verified at each request. */
    private static final int MOST_VERIFIED = 4_096;

    /**
     * @param verified chains that were found valid since the file was last read. A client can send
     *     many requests in a second, and a verification costs as much as a small read
     */
    private record Loaded(
            String text,
            X509TrustManager trust,
            long lookedMillis,
            Set<List<X509Certificate>> verified) {

        Loaded(String text, X509TrustManager trust, long lookedMillis) {
            this(text, trust, lookedMillis, ConcurrentHashMap.newKeySet());
        }
    }

    private ClientCertificates(Supplier<String> source, String name, Clock clock) {
        this.source = source;
        this.name = name;
        this.clock = clock;
    }

    /**
     * @param clock tells when to check the file again, such as {@link
     *     io.jarnetes.base.MonotonicClock}
     * @throws TlsException when the file can't be read or holds no certificate
     */
    public static ClientCertificates file(Path file, Clock clock) {
        ClientCertificates certificates =
                new ClientCertificates(() -> Pem.read(file), file.toString(), clock);
        certificates.current();
        return certificates;
    }

    /** The current authorities in PEM. */
    public String pem() {
        return current().text;
    }

    /**
     * @param chain leaf first
     * @throws CertificateException saying what is wrong
     */
    public void verify(List<X509Certificate> chain) throws CertificateException {
        Loaded now = current();
        if (now.verified.contains(chain)) {
            return;
        }
        now.trust.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        if (now.verified.size() < MOST_VERIFIED) {
            now.verified.add(chain);
        }
    }

    private Loaded current() {
        Loaded before = loaded;
        long millis = clock.millis();
        if (before != null && millis - before.lookedMillis < LOOK_MILLIS) {
            return before;
        }
        Loaded after = load(before, millis);
        loaded = after;
        return after;
    }

    private Loaded load(@Nullable Loaded before, long millis) {
        try {
            String text = source.get();
            if (before != null && before.text.equals(text)) {
                return new Loaded(text, before.trust, millis);
            }
            return new Loaded(text, Tls.trust(Pem.certificates(text, name), false), millis);
        } catch (TlsException e) {
            // The file is just being replaced: the old authorities stay valid until it is complete.
            if (before == null) {
                throw e;
            }
            return new Loaded(before.text, before.trust, millis);
        }
    }
}
