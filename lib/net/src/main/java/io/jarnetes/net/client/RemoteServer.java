package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.DialRules;
import io.jarnetes.net.dial.Proxies;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.pool.PoolEntry;
import org.jspecify.annotations.Nullable;

/**
 * Another server, with its idle connections. If the server has closed one of them, the request is
 * sent again on a new connection, provided that it is repeatable.
 */
public final class RemoteServer implements AutoCloseable {

    private final String authority;
    private final Opener opener;
    private final Connections pool = new Connections();

    /** Finds the addresses to try; called for each new connection. */
    @FunctionalInterface
    public interface Route {

        /**
         * Returns at least one address.
         *
         * @throws IOException with the full reason if there is no address
         */
        List<InetSocketAddress> find() throws IOException;

        /** Overridden by routes whose addresses may lie behind a gateway. */
        default Way way() throws IOException {
            return new Way(find(), null);
        }
    }

    /**
     * A route that has been found.
     *
     * @param gateway connects to the first address; null to dial directly
     */
    public record Way(List<InetSocketAddress> addresses, @Nullable Gateway gateway)
            implements Route {
        @Override
        public List<InetSocketAddress> find() {
            return addresses;
        }

        @Override
        public Way way() {
            return this;
        }
    }

    /** A proxy that takes HTTP's CONNECT over TLS. */
    public record Gateway(String host, int port, SocketTls tls) {}

    /** Certificates that may be replaced; asked for each request. */
    @FunctionalInterface
    public interface TlsSource {
        /** Null for http. Idle connections are used only while this returns the same object. */
        @Nullable SocketTls current() throws IOException;
    }

    @FunctionalInterface
    interface Opener {
        KeptConnection open(TimeLimit limit, @Nullable SocketTls tls) throws IOException;

        default @Nullable SocketTls tls() throws IOException {
            return null;
        }

        /** The request as it is sent over these connections. */
        default RemoteRequest address(RemoteRequest request) {
            return request;
        }
    }

    /**
     * @param authority of the URL: host and, if it isn't the usual one, port
     * @param name the name that the server's certificate must have
     * @param tls null for http
     */
    public RemoteServer(String authority, String name, Route route, @Nullable SocketTls tls) {
        this(authority, new Connector(route, () -> tls, name, null));
    }

    /** Like the constructor, with certificates that may be replaced. */
    public static RemoteServer following(
            String authority, String name, Route route, TlsSource tls) {
        return new RemoteServer(authority, new Connector(route, tls, name, null));
    }

    /** Like the constructor, with a limit for dialling and handshakes even in calls without one. */
    public static RemoteServer connectingWithin(
            Duration time, String authority, String name, Route route, @Nullable SocketTls tls) {
        Connector connector = new Connector(route, () -> tls, name, null);
        return new RemoteServer(authority, (call, _) -> connector.openWithin(time, call, tls));
    }

    /**
     * The server of a URL, which may be behind a proxy.
     *
     * @param proxy null to take the direct route
     */
    public static RemoteServer via(
            @Nullable URI proxy, URI url, String name, Route direct, TlsSource tls) {
        return new RemoteServer(
                Urls.authority(url),
                proxy == null
                        ? new Connector(direct, tls, name, null)
                        : new Connector(
                                () -> Proxies.lookUp(proxy),
                                tls,
                                name,
                                new Connector.Proxied(proxy, url)));
    }

    RemoteServer(String authority, Opener opener) {
        this.authority = authority;
        this.opener = opener;
    }

    /**
     * The server of a URL.
     *
     * @param tls used if the scheme is https
     */
    public static RemoteServer at(URI url, SocketTls tls) {
        return new RemoteServer(
                Urls.authority(url), Urls.host(url), to(url), Urls.isHttps(url) ? tls : null);
    }

    /** For one request over a connection that is open already, such as a Unix domain socket. */
    public static RemoteServer over(
            String authority, InputStream in, OutputStream out, Closeable socket) {
        return new RemoteServer(
                authority, (limit, tls) -> new KeptConnection(in, List.of(), out, socket, tls));
    }

    /** The route to a host, given by its name or address. */
    public static Route to(String host, int port) {
        return () -> DialRules.lookUp(host, port);
    }

    /** The route to the host of a URL. */
    public static Route to(URI url) {
        return to(Urls.host(url), Urls.portOrDefault(url));
    }

    /**
     * Sends a request and waits for the head of the response.
     *
     * @param time the limit of the whole call, including the response's body; zero for no limit
     * @return the response, which the caller has to close
     * @throws IOException in the words of Go's client
     */
    public RemoteResponse send(RemoteRequest request, Duration time) throws IOException {
        return send(request, time, _ -> {});
    }

    /**
     * Sends a request on behalf of a client that may go away.
     *
     * @param onGone is given an action that breaks off the call, unless it has switched protocols
     */
    public RemoteResponse send(RemoteRequest request, Duration time, Consumer<Runnable> onGone)
            throws IOException {
        HeaderRules.checkRequest(request.method(), authority, request.target(), request.headers());
        TimeLimit limit = new TimeLimit(time);
        onGone.accept(limit::cancel);
        boolean answered = false;
        try {
            RemoteResponse answer = send(opener.address(request), limit);
            answered = true;
            return answer;
        } catch (IOException e) {
            throw limit.over() ? new IOException(CallErrors.TIMEOUT, e) : e;
        } finally {
            if (!answered) {
                limit.close();
            }
        }
    }

    private RemoteResponse send(RemoteRequest request, TimeLimit limit) throws IOException {
        SocketTls tls = opener.tls();
        PoolEntry<String, KeptConnection> kept = request.repeatable() ? pool.idle(tls) : null;
        if (kept != null) {
            try {
                RemoteResponse answer = exchange(kept, request, limit);
                if (!answer.endsIdleConnection()) {
                    return answer;
                }
                pool.release(kept, false);
            } catch (EOFException | SocketException | SSLException e) {
                // The server closed the idle connection, so try a new one.
                if (limit.over()) {
                    throw e;
                }
            }
        }
        KeptConnection fresh = opener.open(limit, tls);
        try {
            return exchange(pool.add(fresh), request, limit);
        } catch (IOException e) {
            throw CallErrors.afterConnecting(e);
        }
    }

    private RemoteResponse exchange(
            PoolEntry<String, KeptConnection> entry, RemoteRequest request, TimeLimit limit)
            throws IOException {
        boolean answered = false;
        try {
            KeptConnection connection = entry.getConnection();
            limit.guard(connection);
            RemoteResponse answer =
                    new RemoteResponse(pool, entry, limit, connection.write(request, authority));
            answered = true;
            return answer;
        } catch (HttpException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            if (!answered) {
                pool.release(entry, false);
            }
        }
    }

    /** Closes the idle connections; running calls close theirs when they end. */
    @Override
    public void close() {
        pool.close();
    }
}
