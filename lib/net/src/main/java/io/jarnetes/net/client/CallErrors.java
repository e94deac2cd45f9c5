package io.jarnetes.net.client;

import io.jarnetes.base.tls.TlsFailures;
import io.jarnetes.text.GoQuote;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.Locale;

/** Failures of calls to other servers, in the words of Go's client. */
final class CallErrors {

    static final String TIMEOUT = "context deadline exceeded";

    private CallErrors() {}

    /** The beginning of Go's url.Error, which hides a password in the URL. */
    static String prefix(String method, String url) {
        return method.charAt(0)
                + method.substring(1).toLowerCase(Locale.ROOT)
                + " "
                + GoQuote.of(url.replaceFirst("^(\\w+://[^/:@]*):[^/]*@", "$1:***@"))
                + ": ";
    }

    static IOException greeting(IOException cause) {
        String text = TlsFailures.text(cause);
        if (cause instanceof SocketException || cause.getCause() instanceof EOFException) {
            return ended(text, cause);
        }
        return new IOException(
                text.equals(TlsFailures.NO_TLS)
                        ? "http: server gave HTTP response to HTTPS client"
                        : text,
                cause);
    }

    /** A failure after the connection was established. */
    static IOException afterConnecting(IOException cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof EOFException || message.contains("Connection reset")) {
            return ended("EOF", cause);
        }
        return cause;
    }

    private static IOException ended(String text, IOException cause) {
        IOException ended = new EOFException(text);
        ended.initCause(cause);
        return ended;
    }
}
