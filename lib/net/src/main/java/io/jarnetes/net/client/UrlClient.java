package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import io.jarnetes.text.GoUrl;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Fetches documents of up to 1 MiB by their URLs, and follows redirects. */
public final class UrlClient implements AutoCloseable {
    private static final Duration GET_LIMIT = Duration.ofSeconds(30);
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_SERVERS = 32;
    private static final int SEE_OTHER = 303;

    private final Function<Hop, RemoteServer> newServer;
    private final SequencedMap<Key, RemoteServer> servers = new LinkedHashMap<>();
    private boolean closed;

    private record Key(String origin, boolean trusted) {}

    /** What a call's requests are for, which decides how they are redirected and repeated. */
    enum Purpose {
        /** As with Go's client, 301 to 303 lead to a GET. Asking twice does no harm. */
        QUESTION,
        /** Only 303 leads to a GET: etcd's discovery client, too, keeps its PUT after 301. */
        WRITE
    }

    /**
     * @param authorities which sign the servers' certificates; null for the system's CAs
     */
    public UrlClient(@Nullable List<X509Certificate> authorities) {
        this(authorities, _ -> null);
    }

    /**
     * @param proxies gives the proxy for a URL, or null for none
     */
    public UrlClient(
            @Nullable List<X509Certificate> authorities, Function<URI, @Nullable URI> proxies) {
        SocketTls tls =
                new SocketTls(null, authorities == null ? Tls.systemAuthorities() : authorities);
        this.newServer =
                hop -> {
                    URI url = hop.url();
                    return RemoteServer.via(
                            proxies.apply(url),
                            url,
                            Urls.host(url),
                            RemoteServer.to(url),
                            () -> Urls.isHttps(url) ? tls : null);
                };
    }

    private UrlClient(Function<Hop, RemoteServer> newServer) {
        this.newServer = newServer;
    }

    /** A client whose owner decides how each server is reached. */
    static UrlClient over(Function<Hop, RemoteServer> newServer) {
        return new UrlClient(newServer);
    }

    /**
     * Sends a GET request, with a limit of 30 seconds.
     *
     * @param authorization the header's value; empty for none
     * @throws IOException naming the URL and the cause
     */
    public WholeResponse get(String url, String authorization) throws IOException {
        Map<String, String> headers =
                authorization.isEmpty() ? Map.of() : Map.of("Authorization", authorization);
        return send("GET", GoUrl.uri(url), headers, new byte[0], GET_LIMIT);
    }

    /**
     * Sends a request. Redirects keep its method and body, except for 303 See Other.
     *
     * @param time the limit of the whole call, with its redirects; zero for no limit
     * @throws IOException naming the URL and the cause
     */
    public WholeResponse send(
            String method, URI url, Map<String, String> headers, byte[] body, Duration time)
            throws IOException {
        Hop first = new Hop(method, url, List.copyOf(headers.entrySet()), body, true);
        return fetch(
                first,
                method.equals("GET") ? Purpose.QUESTION : Purpose.WRITE,
                BodyLimit.of(MAX_BYTES),
                time);
    }

    WholeResponse fetch(Hop first, Purpose purpose, BodyLimit size, Duration time)
            throws IOException {
        long endNanos = System.nanoTime() + time.toNanos();
        Hop hop = first;
        String location = "";
        for (int i = 0; i < MAX_REDIRECTS; i++) {
            Duration left = time.isZero() ? time : TimeLimit.until(endNanos);
            try (RemoteResponse response = server(hop).send(request(hop, purpose), left)) {
                int status = response.status();
                location = response.header("Location");
                if (!Hop.isRedirect(status, location)) {
                    return new WholeResponse(response, size);
                }
                boolean asGet =
                        purpose == Purpose.WRITE ? status == SEE_OTHER : status <= SEE_OTHER;
                hop = hop.next(location, asGet);
                response.discard();
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException(
                        CallErrors.prefix(first.method(), hop.url().toString()) + e.getMessage(),
                        e);
            }
        }
        throw new IOException(
                CallErrors.prefix(first.method(), location) + "stopped after 10 redirects");
    }

    private static RemoteRequest request(Hop hop, Purpose purpose) {
        return new RemoteRequest(
                hop.method(),
                Urls.target(hop.url()),
                hop.headers(),
                hop.body(),
                purpose == Purpose.QUESTION);
    }

    private static String origin(URI url) {
        return url.getScheme() + "://" + Urls.authority(url);
    }

    private synchronized RemoteServer server(Hop hop) throws IOException {
        URI url = hop.url();
        if (!Urls.isHttps(url) && !"http".equalsIgnoreCase(url.getScheme())) {
            throw new IOException(
                    "unsupported protocol scheme \""
                            + Objects.toString(url.getScheme(), "")
                            + "\"");
        }
        if (Urls.authority(url).isEmpty()) {
            throw new IOException("http: no Host in request URL");
        }
        if (servers.size() > MAX_SERVERS) {
            servers.pollFirstEntry().getValue().close();
        }
        RemoteServer server =
                servers.computeIfAbsent(
                        new Key(origin(url), hop.trusted()), _ -> newServer.apply(hop));
        if (closed) {
            // A call that is still running must leave no idle connection behind.
            server.close();
        }
        return server;
    }

    @Override
    public synchronized void close() {
        closed = true;
        servers.values().forEach(RemoteServer::close);
    }
}
