package io.jarnetes.base.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** Describes a failure between two sides of TLS in Go's words. */
public final class TlsFailures {

    /** The error for a server that answers without TLS. */
    public static final String NO_TLS = "tls: first record does not look like a TLS handshake";

    private static final String ALERT = "Received fatal alert: ";

    private TlsFailures() {}

    public static String text(IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                String message = String.valueOf(cause.getMessage());
                return message.startsWith("x509:")
                        ? "tls: failed to verify certificate: " + message
                        : message;
            }
            if (cause instanceof EOFException) {
                return "EOF";
            }
            if (cause instanceof SocketTimeoutException) {
                return "context deadline exceeded";
            }
        }
        String message = String.valueOf(failure.getMessage());
        if (message.contains("Unsupported or unrecognized SSL message")) {
            return NO_TLS;
        }
        if (failure instanceof SSLException && message.contains(ALERT)) {
            String alert = message.substring(message.indexOf(ALERT) + ALERT.length());
            return "remote error: tls: " + alert.toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        if (message.contains("terminated the handshake") || message.contains("Connection reset")) {
            return "EOF";
        }
        return message;
    }
}
