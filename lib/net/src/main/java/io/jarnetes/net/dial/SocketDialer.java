package io.jarnetes.net.dial;

import io.jarnetes.net.Urls;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens blocking sockets. Failures are in Go's words, and begin with {@code dial}. */
public final class SocketDialer {
    private SocketDialer() {}

    /**
     * Connects to the first address of the host that accepts.
     *
     * @param host a name or an address; empty for this machine
     * @param limit for all its addresses together, after the system has looked them up
     */
    public static Socket tcp(String host, int port, Duration limit) throws IOException {
        return tcp(DialRules.lookUp(host, port), limit);
    }

    /** Connects to the first address that accepts; there must be at least one address. */
    public static Socket tcp(List<InetSocketAddress> addresses, Duration limit) throws IOException {
        return tcp(addresses, limit, Socket::new);
    }

    /**
     * Like {@link #tcp(List, Duration)}, for TLS with many small records, such as a kubelet's for
     * each line of a log. Without a buffer, the JDK makes two system calls for each record.
     */
    public static Socket buffered(List<InetSocketAddress> addresses, Duration limit)
            throws IOException {
        return tcp(addresses, limit, BufferedSocket::new);
    }

    /** Like {@link #tcp(String, int, Duration)}, with a limit that counts only waits. */
    public static TimedSocket timed(String host, int port, TimedSocket.Limit limit)
            throws IOException {
        // This asks nobody, and loads the resolver's classes before the wait begins.
        DialRules.lookUp("127.0.0.1", 0);
        List<InetSocketAddress> addresses;
        try (var _ = limit.waiting()) {
            addresses = DialRules.lookUp(host, port);
        }
        return tcp(addresses, Duration.ofNanos(limit.leftNanos()), () -> new TimedSocket(limit));
    }

    private static final class BufferedSocket extends Socket {
        private static final int BUFFER_BYTES = 32 * 1024;

        private @Nullable InputStream in;

        @Override
        public synchronized InputStream getInputStream() throws IOException {
            if (in == null) {
                in = new BufferedInputStream(super.getInputStream(), BUFFER_BYTES);
            }
            return in;
        }
    }

    private static <S extends Socket> S tcp(
            List<InetSocketAddress> addresses, Duration limit, Supplier<S> sockets)
            throws IOException {
        long endNanos = System.nanoTime() + limit.toNanos();
        List<IOException> failures = new ArrayList<>();
        for (InetSocketAddress address : addresses) {
            S socket = sockets.get();
            try {
                socket.setTcpNoDelay(true);
                socket.setKeepAlive(true);
                int left = addresses.size() - failures.size();
                socket.connect(address, DialRules.shareMillis(endNanos - System.nanoTime(), left));
                return socket;
            } catch (IOException e) {
                socket.close();
                failures.add(DialRules.failure(address, e));
            }
        }
        throw failures.getFirst();
    }

    /** Connects to a Unix domain socket. */
    public static SocketChannel unix(String path) throws IOException {
        UnixDomainSocketAddress address;
        try {
            address = UnixDomainSocketAddress.of(Urls.socketFile(path));
        } catch (InvalidPathException e) {
            throw new IOException("dial unix " + path + ": " + e.getReason(), e);
        }
        try {
            return SocketChannel.open(address);
        } catch (IOException e) {
            throw DialRules.failure(address, e);
        }
    }
}
