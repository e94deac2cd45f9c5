package io.jarnetes.kubeclient.component;

import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.text.pem.TlsException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The serving certificate: either a given one that follows its files, or a self-signed one. The
 * latter is made only when the first client connects, since most runs have no client.
 */
public final class ServingKeys extends X509ExtendedKeyManager {

    private static final String ALIAS = "serving";

    /** A certificate chain and its key. */
    public record Pair(X509Certificate[] chain, PrivateKey key) {}

    private final Supplier<Pair> pairs;
    private @Nullable Pair current;

    private ServingKeys(Supplier<Pair> pairs) {
        this.pairs = pairs;
    }

    static ServingKeys of(ServingConfig config) throws GeneralSecurityException {
        Path certificate = config.certificate();
        Path key = config.key();
        if (certificate == null || key == null) {
            return new ServingKeys(new Once());
        }
        try {
            return new ServingKeys(
                    new Followed<>(List.of(certificate, key), () -> read(certificate, key)));
        } catch (TlsException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    private static Pair read(Path certificate, Path key) {
        Tls.Identity identity = Tls.Identity.read(certificate, key);
        return new Pair(identity.chain().toArray(X509Certificate[]::new), identity.key());
    }

    /** Makes the certificate when it is first needed. */
    private static final class Once implements Supplier<Pair> {
        private @Nullable Pair made;

        @Override
        public synchronized Pair get() {
            if (made == null) {
                SelfSigned signed =
                        SelfSigned.make(
                                List.of("localhost", "127.0.0.1"),
                                Clock.systemUTC(),
                                new SecureRandom());
                made =
                        new Pair(
                                signed.chain().toArray(X509Certificate[]::new),
                                signed.keys().getPrivate());
            }
            return made;
        }
    }

    private synchronized @Nullable String choose(String keyType) {
        Pair now = pairs.get();
        current = now;
        return keyType.startsWith(now.key().getAlgorithm()) ? ALIAS : null;
    }

    private synchronized Pair pair() {
        return current == null ? pairs.get() : current;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        return choose(keyType);
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, Socket socket) {
        return choose(keyType);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return pair().chain();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return pair().key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyType, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }
}
