package io.jarnetes.etcd.access.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The TLS settings of a client.
 *
 * @param certificate the client's certificate file; empty for none
 * @param key its key file
 * @param authorities a file with the certificate authorities that servers are verified against;
 *     empty for the system's
 * @param skipVerify whether to accept any server
 * @param serverName the name that servers' certificates must have; empty for the host of the
 *     endpoint
 */
public record Security(
        String certificate, String key, String authorities, boolean skipVerify, String serverName) {
    /** The default settings, if no flags are given. */
    static final Security DEFAULT = new Security("", "", "", false, "");

    /**
     * @throws TlsException if a file can't be read or has invalid contents
     */
    SocketTls context() {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new TlsException(
                    "KeyFile and CertFile must both be present[key: "
                            + key
                            + ", cert: "
                            + certificate
                            + "]");
        }
        return new SocketTls(
                certificate.isEmpty()
                        ? null
                        : Tls.Identity.read(Path.of(certificate), Path.of(key)),
                skipVerify ? null : trusted(),
                serverName);
    }

    private List<X509Certificate> trusted() {
        return authorities.isEmpty()
                ? Tls.systemAuthorities()
                : Pem.certificates(Path.of(authorities));
    }
}
