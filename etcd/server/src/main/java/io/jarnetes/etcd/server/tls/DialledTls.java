package io.jarnetes.etcd.server.tls;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.file.Path;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The certificates for connections to members of another cluster.
 *
 * @param certificate the certificate to show to them; empty for none
 * @param key of the certificate
 * @param authorities the authorities to verify them against
 * @param skipVerify whether to accept any certificate
 */
public record DialledTls(String certificate, String key, String authorities, boolean skipVerify) {

    /** Whether any of these settings asks for TLS. */
    public boolean isGiven() {
        return skipVerify || !(certificate + key + authorities).isEmpty();
    }

    /**
     * @param flag the flag for the authorities, which the error names if it is missing
     * @param protocols for ALPN
     * @throws BootException if something is missing
     */
    public SslContext context(String flag, String... protocols) {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new BootException(
                    "KeyFile and CertFile must both be present[key: %s, cert: %s]"
                            .formatted(key, certificate));
        }
        Tls.Identity identity =
                certificate.isEmpty()
                        ? null
                        : Tls.Identity.read(Path.of(certificate), Path.of(key));
        if (skipVerify) {
            var all = InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
            return Tls.client(identity, (X509ExtendedTrustManager) all, protocols);
        }
        if (authorities.isEmpty()) {
            throw new BootException(
                    "members with https URLs need " + flag + ", the authority to trust");
        }
        return Tls.client(identity, Pem.certificates(Path.of(authorities)), protocols);
    }
}
