package io.jarnetes.net.client;

import io.jarnetes.net.HeaderRules;
import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.pool.PoolEntry;

/** A response, whose body is read as it arrives. Used by one thread. */
public final class RemoteResponse implements AutoCloseable {
    private static final int MAX_DISCARDED_BYTES = 2048;

    private final Connections pool;
    private final PoolEntry<String, KeptConnection> entry;
    private final KeptConnection connection;
    private final TimeLimit limit;
    private final int status;
    private final List<Map.Entry<String, String>> headers;
    private final KeptConnection.Body body;
    private final boolean keepsAlive;
    private boolean closed;

    /** Waits for the head of the response to a request that has been sent. */
    RemoteResponse(
            Connections pool,
            PoolEntry<String, KeptConnection> entry,
            TimeLimit limit,
            HttpRequest request)
            throws IOException, HttpException {
        this.pool = pool;
        this.entry = entry;
        this.connection = entry.getConnection();
        this.limit = limit;
        HttpResponse head = connection.head();
        this.status = head.getCode();
        // A header with a blank in its name is neither looked for nor forwarded.
        this.headers =
                Stream.of(head.getHeaders())
                        .filter(each -> !each.getName().contains(" "))
                        .map(each -> Map.entry(each.getName(), each.getValue()))
                        .toList();
        boolean hasBody = MessageSupport.canResponseHaveBody(request.getMethod(), head);
        this.body = connection.body(hasBody ? length(head) : 0);
        this.keepsAlive =
                status != 101
                        && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, head, null);
        if (status == 101) {
            // The last bytes of a client that has left must still be delivered.
            limit.ignoreCancel();
        }
    }

    private long length(HttpResponse head) throws IOException {
        // Unlike HttpCore, Go accepts a length that is repeated.
        List<String> lengths = HeaderRules.all(headers, "Content-Length");
        if (lengths.size() > 1 && Set.copyOf(lengths).size() == 1) {
            head.removeHeaders("Content-Length");
            head.addHeader("Content-Length", lengths.getFirst());
        }
        try {
            return DefaultContentLengthStrategy.INSTANCE.determineLength(head);
        } catch (HttpException e) {
            throw CallErrors.framing(head, e);
        }
    }

    public int status() {
        return status;
    }

    /** In the order in which they came. */
    public List<Map.Entry<String, String>> headers() {
        return headers;
    }

    /** The first header with this name; empty if there is none. */
    public String header(String name) {
        return HeaderRules.first(headers, name);
    }

    public InputStream body() {
        return body;
    }

    /**
     * The whole body, decompressed if the server has used gzip.
     *
     * @throws IOException when reading fails, or when the body is longer
     */
    public byte[] read(int maxBytes) throws IOException {
        return read(BodyLimit.of(maxBytes));
    }

    byte[] read(BodyLimit size) throws IOException {
        int maxBytes = size.maxBytes();
        boolean gzip = !body.finished() && header("Content-Encoding").equalsIgnoreCase("gzip");
        try (InputStream plain = gzip ? new GZIPInputStream(body) : body) {
            byte[] bytes = plain.readNBytes(size.smallBytes() + 1);
            if (bytes.length > size.smallBytes() && bytes.length <= maxBytes) {
                size.whenLarge().run();
                bytes =
                        new SequenceInputStream(new ByteArrayInputStream(bytes), plain)
                                .readNBytes(maxBytes + 1);
            }
            if (bytes.length > maxBytes) {
                throw new IOException("the response is longer than " + maxBytes + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw limit.over()
                    ? new IOException(CallErrors.TIMEOUT, e)
                    : CallErrors.afterConnecting(e);
        }
    }

    /** Reads a short body that nobody needs, so that the connection can be used again. */
    void discard() {
        try {
            body.readNBytes(MAX_DISCARDED_BYTES);
        } catch (IOException e) {
            // The body is unfinished, so the connection won't be kept.
            return;
        }
    }

    /** Whether the server may have sent this before it saw the request, to end the connection. */
    boolean endsIdleConnection() {
        return status == 408 && !keepsAlive;
    }

    /** After a switch of protocols: the data from the other server. */
    public InputStream in() {
        return connection.in();
    }

    /**
     * After a switch of protocols: the data to the other server, which has to be flushed. Closing
     * it closes the connection, and never blocks.
     */
    public OutputStream out() {
        return new FilterOutputStream(connection.out()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() {
                RemoteResponse.this.close();
            }
        };
    }

    /** Keeps the connection if it can be used again. May be called from any thread. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        limit.close();
        pool.release(entry, body.finished() && keepsAlive && !limit.over());
    }
}
