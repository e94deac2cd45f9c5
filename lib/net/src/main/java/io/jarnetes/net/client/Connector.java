package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.net.dial.ProxyHandshake;
import io.jarnetes.net.dial.SocketDialer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of a {@link RemoteServer}.
 *
 * @param source of the TLS settings
 * @param name the name that the server's certificate must have
 * @param tunnel makes a handshake if the route leads to a proxy; otherwise null
 */
record Connector(
        RemoteServer.Route route,
        RemoteServer.TlsSource source,
        String name,
        @Nullable Supplier<ProxyHandshake> tunnel)
        implements RemoteServer.Opener {
    /** For calls without a time limit, as in Go's default transport. */
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(30);

    @Override
    public @Nullable SocketTls tls() throws IOException {
        return source.current();
    }

    @Override
    public KeptConnection open(TimeLimit limit, @Nullable SocketTls tls) throws IOException {
        Socket socket = dial(limit);
        try {
            limit.guard(socket);
            if (tunnel != null) {
                passProxy(socket, tunnel.get());
            }
            Socket spoken = secure(socket, tls);
            return new KeptConnection(
                    spoken.getInputStream(), spoken.getOutputStream(), socket, tls);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Runs on another thread: the system may take longer for a name than the call is allowed to.
     */
    private List<InetSocketAddress> find(TimeLimit limit) throws IOException {
        FutureTask<List<InetSocketAddress>> found = new FutureTask<>(route::find);
        Thread.ofVirtual().name("remote-lookup").start(found);
        try {
            return found.get(limit.left(DIAL_LIMIT).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException(CallErrors.TIMEOUT, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("context canceled", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io
                    ? io
                    : new IOException(String.valueOf(e.getCause()), e);
        }
    }

    private Socket dial(TimeLimit limit) throws IOException {
        try {
            return SocketDialer.tcp(find(limit), limit.left(DIAL_LIMIT));
        } catch (IOException e) {
            throw tunnel == null ? e : ProxyHandshake.unreachable(e);
        }
    }

    private static void passProxy(Socket socket, ProxyHandshake handshake) throws IOException {
        socket.getOutputStream().write(handshake.greeting());
        while (!handshake.isDone()) {
            socket.getOutputStream().write(handshake.receive(socket.getInputStream().read()));
        }
    }

    private Socket secure(Socket socket, @Nullable SocketTls tls) throws IOException {
        try {
            return tls == null ? socket : tls.connect(socket, name, socket.getPort(), "http/1.1");
        } catch (IOException e) {
            throw CallErrors.greeting(e);
        }
    }
}
