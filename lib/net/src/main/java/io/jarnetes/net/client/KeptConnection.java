package io.jarnetes.net.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.text.Utf8;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestWriter;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.IdentityOutputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.impl.io.SessionOutputBufferImpl;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.io.ModalCloseable;
import org.jspecify.annotations.Nullable;

/**
 * One open connection, which is used for one request at a time. HttpCore writes and parses the
 * messages. Its own connection and executor don't fit: they need a TCP socket, and skip a 101.
 */
final class KeptConnection implements ModalCloseable {
    private static final int BUFFER_BYTES = 8192;

    /** The limit of a status line with all headers, and of the trailers. */
    private static final int MAX_HEAD_BYTES = 1 << 20;

    /** HttpCore's limit for a line is off, because {@link Metered} limits all lines together. */
    private static final Http1Config LIMITS =
            Http1Config.custom().setMaxLineLength(0).setMaxHeaderCount(10_000).build();

    private final SessionInputBufferImpl received = new SessionInputBufferImpl(BUFFER_BYTES);

    /** Without an encoder, HttpCore would replace some bytes of UTF-8. */
    private final SessionOutputBufferImpl unsent =
            new SessionOutputBufferImpl(BUFFER_BYTES, ISO_8859_1.newEncoder());

    private final Metered metered = new Metered();
    private final InputStream in;
    private final List<InputStream> below;
    private final OutputStream out;
    private final Closeable plain;
    private final @Nullable SocketTls tls;

    /**
     * @param below the streams that TLS reads from, if any
     * @param plain the socket below TLS, because closing that never blocks
     */
    KeptConnection(
            InputStream in,
            List<InputStream> below,
            OutputStream out,
            Closeable plain,
            @Nullable SocketTls tls) {
        this.in = in;
        this.below = below;
        this.out = out;
        this.plain = plain;
        this.tls = tls;
    }

    /** Whether it was opened with these very certificates. */
    boolean uses(@Nullable SocketTls current) {
        return tls == current;
    }

    /**
     * Whether nothing has arrived since the last response, such as a 408 or the end of TLS. It
     * would be taken for the answer to the next request.
     */
    boolean isQuiet() {
        try {
            for (InputStream encrypted : below) {
                if (encrypted.available() > 0) {
                    return false;
                }
            }
            return !received.hasBufferedData() && in.available() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the head as it was sent. */
    ClassicHttpRequest write(RemoteRequest request, String authority)
            throws IOException, HttpException {
        String target = bytes(request.target()).replace(" ", "%20");
        ClassicHttpRequest head = new BasicClassicHttpRequest(request.method(), null, null, target);
        head.addHeader("Host", authority);
        request.headers().forEach(each -> head.addHeader(each.getKey(), bytes(each.getValue())));
        if (request.body().length > 0
                || !Set.of("GET", "HEAD", "CONNECT").contains(request.method())) {
            head.addHeader("Content-Length", request.body().length);
        }
        new DefaultHttpRequestWriter().write(head, unsent, out);
        unsent.write(request.body(), out);
        unsent.flush(out);
        return head;
    }

    /**
     * Headers that were received have a char for each byte, and are sent on unchanged. Text with
     * other characters is sent in UTF-8, because replacing those would give two users one name.
     */
    private static String bytes(String text) {
        return text.chars().allMatch(c -> c <= 0xff) ? text : Utf8.encode(text);
    }

    /** The head of the response; interim responses (1xx) are skipped. */
    HttpResponse head() throws IOException, HttpException {
        var parser = new DefaultHttpResponseParser(LIMITS, new CallErrors.Lines(), null);
        metered.leftBytes = MAX_HEAD_BYTES;
        while (true) {
            HttpResponse head = parser.parse(received, metered);
            if (head.getCode() >= 200 || head.getCode() == 101) {
                return head;
            }
        }
    }

    /**
     * @param length in bytes, or a constant of {@link ContentLengthStrategy}
     */
    Body body(long length) {
        if (length == ContentLengthStrategy.CHUNKED) {
            return new Body(new ChunkedInputStream(received, metered, LIMITS), false);
        }
        return length == ContentLengthStrategy.UNDEFINED
                ? new Body(in(), false)
                : new Body(new ContentLengthInputStream(received, metered, length), length == 0);
    }

    /** The raw bytes after an upgrade, beginning with those that came together with the head. */
    InputStream in() {
        return new IdentityInputStream(received, in);
    }

    OutputStream out() {
        return new IdentityOutputStream(unsent, out);
    }

    @Override
    public void close() {
        Closer.closeQuietly(plain);
    }

    @Override
    public void close(CloseMode mode) {
        close();
    }

    private abstract static class BulkInput extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }
    }

    /**
     * The input in the middle of a response. HttpCore has no limit for a whole head, and would take
     * the end of the connection for the end of the headers.
     */
    private final class Metered extends BulkInput {
        private long leftBytes;

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (leftBytes == 0) {
                throw new IOException(
                        "net/http: server response headers exceeded "
                                + MAX_HEAD_BYTES
                                + " bytes; aborted");
            }
            int count = in.read(bytes, offset, (int) Math.min(length, leftBytes));
            if (count < 0) {
                throw new EOFException("unexpected EOF");
            }
            leftBytes -= count;
            return count;
        }
    }

    /** One body. Closing it does nothing, whereas HttpCore's streams would read to their end. */
    final class Body extends BulkInput {
        private final InputStream content;
        private boolean finished;

        private Body(InputStream content, boolean empty) {
            this.content = content;
            this.finished = empty;
        }

        /** Whether the body was read to its end, so that the connection can be used again. */
        boolean finished() {
            return finished;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (finished) {
                // The connection may serve another call already.
                return length == 0 ? 0 : -1;
            }
            metered.leftBytes = (long) MAX_HEAD_BYTES + length;
            try {
                int count = content.read(bytes, offset, length);
                finished = count < 0;
                return count;
            } catch (IOException e) {
                throw CallErrors.inBody(e);
            }
        }
    }
}
