package io.jarnetes.base.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes a failure between two sides of TLS in Go's words. */
public final class TlsFailures {

    /** The error for a server that answers without TLS. */
    public static final String NO_TLS = "tls: first record does not look like a TLS handshake";

    /** {@code Received fatal alert: unknown_ca}, {@code ...:TLSV1_ALERT_UNKNOWN_CA}. */
    private static final Pattern ALERT =
            Pattern.compile("(?:Received fatal alert: |:(?:SSLV3|TLSV1)_ALERT_)([A-Za-z_]+)");

    /** Alerts for which Go's text differs from the name in the standard. */
    private static final Map<String, String> ALERTS =
            Map.of(
                    "unknown_ca", "unknown certificate authority",
                    "certificate_unknown", "unknown certificate",
                    "certificate_expired", "expired certificate",
                    "certificate_revoked", "revoked certificate",
                    "protocol_version", "protocol version not supported",
                    "decrypt_error", "error decrypting message");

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
        String alert = alert(message);
        if (alert != null) {
            return alert;
        }
        if (message.contains("terminated the handshake") || message.contains("Connection reset")) {
            return "EOF";
        }
        return message;
    }

    /** The other side's alert in a message of either engine; null if it reports none. */
    public static @Nullable String alert(String message) {
        Matcher alert = ALERT.matcher(message);
        if (!alert.find()) {
            return null;
        }
        String name = alert.group(1).toLowerCase(Locale.ROOT);
        return "remote error: tls: " + ALERTS.getOrDefault(name, name.replace('_', ' '));
    }
}
