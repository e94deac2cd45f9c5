package io.jarnetes.base.tls;

import io.jarnetes.base.tls.Chains.Purpose;
import io.jarnetes.base.tls.p256.P256Provider;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies peers by the rules of Go's crypto/x509 ({@link Chains}). The JDK's own trust manager
 * refuses certificates made with openssl's old sample configuration.
 */
final class GoTrustManager extends X509ExtendedTrustManager {

    private final Chains chains;
    private final boolean hostNames;

    /**
     * @param hostNames whether a server's certificate must name the host that was dialled
     */
    GoTrustManager(List<X509Certificate> authorities, boolean hostNames) {
        P256Provider.installIfAsked();
        this.chains = new Chains(authorities, Clock.systemUTC());
        this.hostNames = hostNames;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        chains.verify(List.of(chain), Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        chains.verify(List.of(chain), Purpose.SERVER);
        String host = engine.getPeerHost();
        if (hostNames && host != null) {
            Hosts.verify(chain[0], host);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        chains.verify(List.of(chain), Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        chains.verify(List.of(chain), Purpose.SERVER);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        chains.verify(List.of(chain), Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        chains.verify(List.of(chain), Purpose.SERVER);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.authorities().toArray(X509Certificate[]::new);
    }
}
