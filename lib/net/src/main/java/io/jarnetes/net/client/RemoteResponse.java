package io.jarnetes.net.client;

import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** A response, whose body is read as it arrives. Used by one thread. */
public final class RemoteResponse implements AutoCloseable {
    private static final int MAX_DISCARDED_BYTES = 2048;

    private final RemoteServer server;
    private final KeptConnection connection;
    private final TimeLimit limit;
    private final ResponseReader.Head head;
    private final ResponseReader.Body body;
    private boolean closed;

    RemoteResponse(
            RemoteServer server,
            KeptConnection connection,
            TimeLimit limit,
            String method,
            ResponseReader.Head head)
            throws IOException {
        this.server = server;
        this.connection = connection;
        this.limit = limit;
        this.head = head;
        this.body =
                ResponseReader.hasBody(method, head.status())
                        ? connection.reader().body(head)
                        : connection.reader().empty();
        if (head.status() == 101) {
            // The last bytes of a client that has left must still be delivered.
            limit.ignoreCancel();
        }
    }

    public int status() {
        return head.status();
    }

    /** In the order in which they came. */
    public List<Map.Entry<String, String>> headers() {
        return head.headers();
    }

    /** The first header with this name; empty if there is none. */
    public String header(String name) {
        return head.first(name);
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
        return head.status() == 408 && !head.keepsAlive();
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
        if (body.finished() && head.keepsAlive() && head.status() != 101 && !limit.over()) {
            server.keep(connection);
        } else {
            connection.close();
        }
    }
}
