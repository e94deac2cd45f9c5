package io.jarnetes.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Sends the webhooks of a Service to a port of the test until it is closed, and has the certificate
 * for that port; see {@link JarnetesCluster#redirectWebhooks}.
 *
 * <p>A Service keeps its certificate as long as the cluster runs. It is valid for the Service's
 * name, {@code localhost} and {@code 127.0.0.1}.
 */
public final class WebhookRedirect implements AutoCloseable {

    private final Path folder;
    private final Consumer<WebhookRedirect> end;

    WebhookRedirect(Path folder, Consumer<WebhookRedirect> end) {
        this.folder = folder;
        this.end = end;
    }

    /** The file {@code tls.crt}, with the server's certificate and then its CA, in PEM. */
    public Path certificate() {
        return folder.resolve("tls.crt");
    }

    /**
     * The file {@code tls.key} beside it, with an EC key in PEM (PKCS #8). Only you can read it.
     */
    public Path key() {
        return folder.resolve("tls.key");
    }

    /**
     * A context with the certificate and key, for a server such as the JDK's {@code HttpsServer}.
     */
    public SSLContext sslContext() {
        try (InputStream in = Files.newInputStream(certificate())) {
            Certificate[] chain =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(in)
                            .toArray(new Certificate[0]);
            // The store exists only in memory, but its format needs a password.
            char[] password = "jarnetes".toCharArray();
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("webhook", privateKey(), password, chain);
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[0], null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new JarnetesException("the webhooks' certificate can't be read: " + e, e);
        }
    }

    private PrivateKey privateKey() throws IOException, GeneralSecurityException {
        String base64 = Files.readString(key()).replaceAll("-----[A-Z ]+-----", "");
        return KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(base64)));
    }

    /** Sends the webhooks to their Service again, unless a later redirect has replaced this one. */
    @Override
    public void close() {
        end.accept(this);
    }
}
