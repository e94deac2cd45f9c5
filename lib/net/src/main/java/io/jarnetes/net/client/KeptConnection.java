package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.text.Utf8;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One open connection, which is used for one request at a time. */
final class KeptConnection implements Closeable {
    private final Closeable plain;
    private final InputStream in;
    private final List<InputStream> below;
    private final OutputStream out;
    private final ResponseReader reader;
    private final @Nullable SocketTls tls;
    private long idleSinceNanos;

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
        this.below = below;
        this.tls = tls;
        this.plain = plain;
        this.in = new BufferedInputStream(in);
        this.out = new BufferedOutputStream(out);
        this.reader = new ResponseReader(this.in);
    }

    /** Whether it was opened with these very certificates. */
    boolean uses(@Nullable SocketTls current) {
        return tls == current;
    }

    void idle() {
        idleSinceNanos = System.nanoTime();
    }

    long idleNanos() {
        return System.nanoTime() - idleSinceNanos;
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
            return in.available() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    void write(RemoteRequest request, String authority) throws IOException {
        StringBuilder head = new StringBuilder();
        head.append(request.method())
                .append(' ')
                .append(bytes(request.target()).replace(" ", "%20"))
                .append(" HTTP/1.1\r\n");
        head.append("Host: ").append(authority).append("\r\n");
        for (Map.Entry<String, String> header : request.headers()) {
            head.append(header.getKey())
                    .append(": ")
                    .append(bytes(header.getValue()))
                    .append("\r\n");
        }
        if (request.body().length > 0
                || !Set.of("GET", "HEAD", "CONNECT").contains(request.method())) {
            head.append("Content-Length: ").append(request.body().length).append("\r\n");
        }
        out.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        out.write(request.body());
        out.flush();
    }

    /**
     * Headers that were received have a char for each byte, and are sent on unchanged. Text with
     * other characters is sent in UTF-8, because replacing those would give two users one name.
     */
    private static String bytes(String text) {
        return text.chars().allMatch(c -> c <= 0xff) ? text : Utf8.encode(text);
    }

    ResponseReader reader() {
        return reader;
    }

    /** The raw bytes after an upgrade, such as one to WebSocket. */
    InputStream in() {
        return in;
    }

    OutputStream out() {
        return out;
    }

    @Override
    public void close() {
        try {
            plain.close();
        } catch (IOException e) {
            // The connection was broken already.
            return;
        }
    }
}
