package io.jarnetes.net.client;

import io.jarnetes.base.tls.TlsFailures;
import java.io.EOFException;
import java.io.IOException;

/** CallErrors of calls to other servers, in the words of Go's client. */
final class CallErrors {

    static final String TIMEOUT = "context deadline exceeded";

    private CallErrors() {}

    static IOException greeting(IOException cause) {
        String text = TlsFailures.text(cause);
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
            return new IOException("EOF", cause);
        }
        return cause;
    }
}
