package io.jarnetes.etcd.ctl.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Files;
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

    /** Files with the system's trusted authorities, in the order in which Go looks for them. */
    private static final List<String> SYSTEM_FILES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem",
                    "/etc/pki/tls/cacert.pem",
                    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "/etc/ssl/cert.pem");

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
        if (!authorities.isEmpty()) {
            return Pem.certificates(Path.of(authorities));
        }
        String file = System.getenv("SSL_CERT_FILE");
        if (file != null && !file.isEmpty()) {
            return readable(Path.of(file));
        }
        // Windows has none of these files.
        return SYSTEM_FILES.stream()
                .map(Path::of)
                .filter(Files::isReadable)
                .findFirst()
                .map(Security::readable)
                .orElseGet(Tls::systemAuthorities);
    }

    /** Reads a system's list of authorities, without the certificates that Java can't parse. */
    private static List<X509Certificate> readable(Path file) {
        try {
            return Pem.usableCertificates(Pem.read(file));
        } catch (TlsException e) {
            return List.of();
        }
    }
}
