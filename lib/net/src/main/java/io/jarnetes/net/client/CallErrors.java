package io.jarnetes.net.client;

import io.jarnetes.base.tls.TlsFailures;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.text.GoQuote;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.Locale;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.LazyLaxLineParser;
import org.apache.hc.core5.http.message.StatusLine;
import org.apache.hc.core5.util.CharArrayBuffer;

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

    static IOException inBody(IOException cause) {
        return cause instanceof MalformedChunkCodingException
                ? new IOException("malformed chunked encoding", cause)
                : cause;
    }

    /** Why HttpCore can't tell where a body ends. */
    static IOException framing(HttpResponse head, HttpException cause) {
        Header coding = head.getFirstHeader("Transfer-Encoding");
        Header[] lengths = head.getHeaders("Content-Length");
        if (coding != null) {
            return new IOException(
                    "unsupported transfer encoding: " + GoQuote.of(coding.getValue()), cause);
        }
        return new IOException(
                lengths.length > 1
                        ? "http: message cannot contain multiple Content-Length headers"
                        : "bad Content-Length " + GoQuote.of(lengths[0].getValue()),
                cause);
    }

    /** HttpCore's parser of lines. It also refuses the headers that Go does. */
    static final class Lines extends LazyLaxLineParser {
        @Override
        public StatusLine parseStatusLine(CharArrayBuffer line) throws ParseException {
            try {
                StatusLine status = super.parseStatusLine(line);
                if (status.getStatusCode() >= 100 && status.getStatusCode() <= 999) {
                    return status;
                }
            } catch (ParseException | IllegalArgumentException _) {
                // Go has one message for every fault of this line.
            }
            throw new ParseException(
                    "net/http: HTTP/1.x transport connection broken: malformed HTTP response "
                            + GoQuote.of(line.toString()));
        }

        @Override
        public Header parseHeader(CharArrayBuffer line) throws ParseException {
            String name = line.substring(0, Math.max(line.indexOf(':'), 0));
            // Go tolerates blanks in a name.
            if (!HeaderRules.isToken(name.replace(" ", ""))
                    || !HeaderRules.isValue(line.toString())) {
                throw new ParseException("malformed MIME header line: " + line);
            }
            return name.contains(" ") ? new BasicHeader(name, "") : super.parseHeader(line);
        }
    }

    private static IOException ended(String text, IOException cause) {
        IOException ended = new EOFException(text);
        ended.initCause(cause);
        return ended;
    }
}
