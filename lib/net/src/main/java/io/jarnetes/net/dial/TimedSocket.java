package io.jarnetes.net.dial;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose waits count against a time limit until it is {@link #established}. So a TLS
 * handshake over it is charged with the server's time, but not with this side's computing.
 */
public final class TimedSocket extends Socket {
    /** A time limit that is told when somebody waits. */
    public interface Limit {
        long leftNanos();

        /** Begins a wait, which ends when the result is closed. */
        Closeable waiting();
    }

    private volatile @Nullable Limit limit;
    private volatile boolean ignoresFailedWrites;

    TimedSocket(Limit limit) {
        super(Proxy.NO_PROXY);
        this.limit = limit;
    }

    /**
     * Ignores failed writes from now on, so that only a read reports a broken connection. A server
     * that refuses a client's certificate sends its reason and closes. The client is still writing
     * then, and the JDK's TLS would end with "Broken pipe" without reading the reason.
     */
    public void readBeforeFailing() {
        ignoresFailedWrites = true;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                try {
                    out.write(bytes, from, length);
                } catch (SocketException e) {
                    if (!ignoresFailedWrites || isClosed()) {
                        throw e;
                    }
                }
            }
        };
    }

    /** Ends the time limit. */
    public void established() throws IOException {
        limit = null;
        setSoTimeout(0);
    }

    @Override
    public void connect(SocketAddress address, int timeoutMillis) throws IOException {
        try (var _ = waiting()) {
            super.connect(address, timeoutMillis);
        }
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                try (var _ = waiting()) {
                    return in.read();
                }
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                try (var _ = waiting()) {
                    return in.read(bytes, from, length);
                }
            }
        };
    }

    private @Nullable Closeable waiting() throws IOException {
        Limit now = limit;
        if (now == null) {
            return null;
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(now.leftNanos()) + 1;
        setSoTimeout(Math.clamp(millis, 1, Integer.MAX_VALUE));
        return now.waiting();
    }
}
