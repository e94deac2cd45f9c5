package io.jarnetes.apiserver.server;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Certificates for the servers of tests. */
public final class TestIdentity {

    private TestIdentity() {}

    /**
     * @param hosts names and addresses
     */
    public static Tls.Identity of(String... hosts) {
        SelfSigned made = SelfSigned.make(List.of(hosts), Clock.systemUTC(), new SecureRandom());
        return new Tls.Identity(made.chain(), made.keys().getPrivate());
    }

    /** The certificate of its authority, in PEM. */
    public static String authority(Tls.Identity identity) {
        try {
            return Pem.text("CERTIFICATE", identity.chain().getLast().getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** For the JDK's HTTPS server. */
    public static SSLContext context(Tls.Identity identity, TrustManager... clients) {
        char[] password = new char[0];
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "server",
                    identity.key(),
                    password,
                    identity.chain().toArray(Certificate[]::new));
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), clients.length == 0 ? null : clients, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
