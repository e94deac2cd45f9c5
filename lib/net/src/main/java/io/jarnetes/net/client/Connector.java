package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.DialRules;
import io.jarnetes.net.dial.Proxies;
import io.jarnetes.net.dial.SocketDialer;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of a {@link RemoteServer}.
 *
 * @param source of the TLS settings
 * @param name the name that the server's certificate must have
 * @param proxied null unless the route leads to a proxy
 */
record Connector(
        RemoteServer.Route route,
        RemoteServer.TlsSource source,
        String name,
        @Nullable Proxied proxied)
        implements RemoteServer.Opener {
    /** For calls without a time limit, as in Go's default transport. */
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(30);

    /** A proxy, and the server behind it. */
    record Proxied(URI proxy, URI server) {
        /** As in Go, an HTTP proxy gets plain requests themselves, and forwards them. */
        boolean tunnels() {
            return Urls.isHttps(server) || Proxies.isSocks(proxy);
        }
    }

    @Override
    public RemoteRequest address(RemoteRequest request) {
        if (proxied == null || proxied.tunnels()) {
            return request;
        }
        List<Map.Entry<String, String>> headers = new ArrayList<>(request.headers());
        headers.addAll(Proxies.headers(proxied.proxy));
        String url = "http://" + Urls.authority(proxied.server) + request.target();
        return new RemoteRequest(
                request.method(), url, headers, request.body(), request.repeatable());
    }

    @Override
    public @Nullable SocketTls tls() throws IOException {
        return source.current();
    }

    @Override
    public KeptConnection open(TimeLimit limit, @Nullable SocketTls tls) throws IOException {
        RemoteServer.Way way = way(limit);
        Socket socket = dial(way, limit);
        try {
            limit.guard(socket);
            if (proxied != null && proxied.tunnels()) {
                passProxy(socket, proxied);
            }
            Socket passed = passGateway(socket, way);
            Socket spoken = secure(passed, tls);
            List<InputStream> below =
                    passed == socket
                            ? List.of(socket.getInputStream())
                            : List.of(socket.getInputStream(), passed.getInputStream());
            return new KeptConnection(
                    spoken.getInputStream(), below, spoken.getOutputStream(), socket, tls);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Opens a connection in its own time, which is usually shorter than the call's. */
    KeptConnection openWithin(Duration time, TimeLimit call, @Nullable SocketTls tls)
            throws IOException {
        TimeLimit own = new TimeLimit(time);
        try (own) {
            call.guard(own::cancel);
            return open(own, tls);
        } catch (IOException e) {
            boolean dialling = e instanceof ConnectException;
            throw own.over() && !dialling
                    ? new IOException("net/http: TLS handshake timeout", e)
                    : e;
        }
    }

    /**
     * Runs on another thread: the system may take longer for a name than the call is allowed to.
     */
    private static <T> T find(Callable<T> lookUp, TimeLimit limit) throws IOException {
        FutureTask<T> found = new FutureTask<>(lookUp);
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

    private RemoteServer.Way way(TimeLimit limit) throws IOException {
        try {
            return find(route::way, limit);
        } catch (IOException e) {
            throw proxied == null ? e : Proxies.failure(e);
        }
    }

    private Socket dial(RemoteServer.Way way, TimeLimit limit) throws IOException {
        RemoteServer.Gateway gateway = way.gateway();
        try {
            List<InetSocketAddress> addresses =
                    gateway == null
                            ? way.addresses()
                            : find(() -> DialRules.lookUp(gateway.host(), gateway.port()), limit);
            return SocketDialer.buffered(addresses, limit.left(DIAL_LIMIT));
        } catch (IOException e) {
            throw proxied == null && gateway == null ? e : Proxies.failure(e);
        }
    }

    private static Socket passGateway(Socket socket, RemoteServer.Way way) throws IOException {
        RemoteServer.Gateway gateway = way.gateway();
        if (gateway == null) {
            return socket;
        }
        InetSocketAddress far = way.addresses().getFirst();
        URI url = URI.create("https://" + Urls.hostPort(gateway.host(), gateway.port()));
        try {
            Socket secured = gateway.tls().connect(socket, gateway.host(), gateway.port());
            Proxies.pass(secured, url, far.getAddress().getHostAddress(), far.getPort());
            return secured;
        } catch (IOException e) {
            throw new IOException(
                    "dial tcp "
                            + DialRules.text(far)
                            + " through "
                            + url
                            + ": "
                            + CallErrors.greeting(e).getMessage(),
                    e);
        }
    }

    private static void passProxy(Socket socket, Proxied to) throws IOException {
        try {
            Proxies.pass(socket, to.proxy, Urls.host(to.server), Urls.portOrDefault(to.server));
        } catch (IOException e) {
            throw Proxies.failure(e);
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
