package io.jarnetes.etcd.server.tls;

import io.jarnetes.base.log.Failures;
import io.jarnetes.base.tls.TlsFailures;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Map;

/**
 * The reason for a failed handshake, in the words of Go's crypto/tls, because people search etcd's
 * logs for them. Translates the texts of the JDK and of BoringSSL; unknown texts stay unchanged.
 */
public final class HandshakeErrors {

    private static final Map<String, String> LOCAL =
            Map.of(
                    "PEER_DID_NOT_RETURN_A_CERTIFICATE", "client didn't provide a certificate",
                    "Empty client certificate chain", "client didn't provide a certificate",
                    "NO_SHARED_CIPHER", "no cipher suite supported by both client and server",
                    "no cipher suites in common",
                            "no cipher suite supported by both client and server",
                    "UNSUPPORTED_PROTOCOL", "client offered only unsupported versions",
                    "is not enabled or supported in server context",
                            "client offered only unsupported versions",
                    "are not accepted by server preferences",
                            "client offered only unsupported versions");

    private HandshakeErrors() {}

    public static String text(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            return "tls: first record does not look like a TLS handshake";
        }
        if (failure instanceof ClosedChannelException) {
            return "EOF";
        }
        if (failure instanceof SslHandshakeTimeoutException) {
            return "i/o timeout";
        }
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof RefusedCertificateException) {
                return String.valueOf(t.getMessage());
            }
            if (t instanceof CertificateException
                    && !(t.getCause() instanceof RefusedCertificateException)) {
                return "tls: failed to verify certificate: " + t.getMessage();
            }
        }
        return text(Failures.text(failure));
    }

    private static String text(String message) {
        String alert = TlsFailures.alert(message);
        if (alert != null) {
            return alert;
        }
        for (Map.Entry<String, String> known : LOCAL.entrySet()) {
            if (message.contains(known.getKey())) {
                return "tls: " + known.getValue();
            }
        }
        return message;
    }
}
