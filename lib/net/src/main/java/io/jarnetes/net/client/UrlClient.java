package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Fetches documents of up to 1 MiB by their URLs, and follows redirects. */
public final class UrlClient implements AutoCloseable {
    private static final Duration GET_LIMIT = Duration.ofSeconds(30);
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_SERVERS = 32;
    private static final int SEE_OTHER = 303;

    private final SocketTls tls;
    private final @Nullable URI proxy;
    private final SequencedMap<String, RemoteServer> servers = new LinkedHashMap<>();

    /**
     * @param authorities which sign the servers' certificates; null for those that the JDK trusts
     */
    public UrlClient(@Nullable List<X509Certificate> authorities) {
        this(authorities, null);
    }

    /**
     * @param proxy an HTTP proxy for all requests; null for none
     */
    public UrlClient(@Nullable List<X509Certificate> authorities, @Nullable URI proxy) {
        this.tls = new SocketTls(null, authorities == null ? Tls.systemAuthorities() : authorities);
        this.proxy = proxy;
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
        return send("GET", URI.create(url), headers, new byte[0], GET_LIMIT);
    }

    /**
     * Sends a request. Redirects keep its method and body, except for 303 See Other.
     *
     * @param time the limit of the request, and of each redirect; zero for no limit
     * @throws IOException naming the URL and the cause
     */
    public WholeResponse send(
            String method, URI url, Map<String, String> headers, byte[] body, Duration time)
            throws IOException {
        List<Map.Entry<String, String>> sent = new ArrayList<>(headers.entrySet());
        boolean onlyGet = method.equals("GET");
        URI at = url;
        for (int i = 0; i <= MAX_REDIRECTS; i++) {
            if (!origin(at).equals(origin(url))) {
                // Other servers must not see credentials that are meant for the first one.
                sent.removeIf(each -> each.getKey().equalsIgnoreCase("Authorization"));
            }
            String target = (proxy == null || Urls.isHttps(at) ? "" : origin(at)) + Urls.target(at);
            RemoteRequest request =
                    onlyGet
                            ? new RemoteRequest("GET", target, sent, new byte[0], true)
                            : new RemoteRequest(method, target, sent, body, false);
            try (RemoteResponse response = server(at).send(request, time)) {
                String next = response.header("Location");
                if (response.status() / 100 != 3 || next.isEmpty()) {
                    return new WholeResponse(response, MAX_BYTES);
                }
                onlyGet |= response.status() == SEE_OTHER;
                at = at.resolve(next);
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException(call(method, at) + e.getMessage(), e);
            }
        }
        throw new IOException(call(method, url) + "stopped after 10 redirects");
    }

    /** The beginning of Go's url.Error, which hides a password in the URL. */
    private static String call(String method, URI url) {
        String shown = url.toString().replaceFirst("^(\\w+://[^/:@]*):[^/]*@", "$1:***@");
        return method.charAt(0)
                + method.substring(1).toLowerCase(Locale.ROOT)
                + " \""
                + shown
                + "\": ";
    }

    private static String origin(URI url) {
        return url.getScheme() + "://" + Urls.authority(url);
    }

    private synchronized RemoteServer server(URI url) throws IOException {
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
        return servers.computeIfAbsent(
                origin(url), _ -> proxy == null ? RemoteServer.at(url, tls) : behind(proxy, url));
    }

    private RemoteServer behind(URI via, URI url) {
        String host = Urls.host(url);
        return Urls.isHttps(url)
                ? RemoteServer.behind(via, url, host, () -> tls)
                : new RemoteServer(Urls.authority(url), host, RemoteServer.to(via), null);
    }

    @Override
    public synchronized void close() {
        servers.values().forEach(RemoteServer::close);
    }
}
