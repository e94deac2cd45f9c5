package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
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
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of a {@link RemoteServer}.
 *
 * @param tls null for http
 * @param name the name that the server's certificate must have
 * @param tunnelTo the server's host and port if the route leads to a proxy, otherwise empty
 */
record Connector(RemoteServer.Route route, @Nullable SocketTls tls, String name, String tunnelTo)
        implements RemoteServer.Opener {
    /** For calls without a time limit, as in Go's default transport. */
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(30);

    @Override
    public KeptConnection open(TimeLimit limit) throws IOException {
        Socket socket = SocketDialer.tcp(find(limit), limit.left(DIAL_LIMIT));
        try {
            limit.guard(socket);
            if (!tunnelTo.isEmpty()) {
                tunnel(socket);
            }
            Socket spoken = secure(socket);
            return new KeptConnection(spoken.getInputStream(), spoken.getOutputStream(), socket);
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

    /** Nothing is lost in the reader's buffer, because in TLS the client speaks first. */
    private void tunnel(Socket socket) throws IOException {
        KeptConnection proxy =
                new KeptConnection(socket.getInputStream(), socket.getOutputStream(), socket);
        proxy.write(
                new RemoteRequest("CONNECT", tunnelTo, List.of(), new byte[0], false), tunnelTo);
        int status = proxy.reader().head().status();
        if (status != 200) {
            throw new IOException("the proxy refused the connection with status " + status);
        }
    }

    private Socket secure(Socket socket) throws IOException {
        try {
            return tls == null ? socket : tls.connect(socket, name, socket.getPort(), "http/1.1");
        } catch (IOException e) {
            throw CallErrors.greeting(e);
        }
    }
}
