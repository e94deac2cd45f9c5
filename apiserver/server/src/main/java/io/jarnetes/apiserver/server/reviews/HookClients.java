package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.reviews.Redirects.Redirect;
import io.jarnetes.apiserver.server.webhook.LargeAnswers;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.client.WebhookClient;
import io.jarnetes.net.dial.ProxyVariables;
import io.jarnetes.net.kubeconfig.Credentials;
import io.jarnetes.text.GoPath;
import io.jarnetes.text.GoUrl;
import io.jarnetes.text.UrlEscapes;
import io.jarnetes.text.pem.TlsException;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The webhooks that configurations name, each with its idle connections. */
public final class HookClients implements AutoCloseable {

    static final int HTTPS = 443;
    private static final int MAX_CLIENTS = 200;

    private final Schema schema;
    private final HookCredentials credentials;
    private final ServiceRoutes routes;
    private final Redirects redirects;
    private final Metrics metrics;
    private final LargeAnswers largeAnswers;
    private final Map<String, HookClient> clients = new LinkedHashMap<>(16, 0.75f, true);

    /** Clients that call webhooks without credentials. */
    @Inject
    public HookClients(Schema schema, ServiceRoutes routes, Redirects redirects, Metrics metrics) {
        this(schema, HookCredentials.NONE, routes, redirects, metrics, new LargeAnswers());
    }

    private HookClients(
            Schema schema,
            HookCredentials credentials,
            ServiceRoutes routes,
            Redirects redirects,
            Metrics metrics,
            LargeAnswers largeAnswers) {
        this.schema = schema;
        this.credentials = credentials;
        this.routes = routes;
        this.redirects = redirects;
        this.metrics = metrics;
        this.largeAnswers = largeAnswers;
    }

    /** Clients that call webhooks with these credentials. */
    public HookClients as(HookCredentials others) {
        return new HookClients(schema, others, routes, redirects, metrics, largeAnswers);
    }

    /**
     * The client of a WebhookClientConfig.
     *
     * @throws HookException when the configuration is invalid
     */
    public synchronized HookClient of(JsonNode config) throws HookException {
        Redirect redirect =
                redirects.redirectOf(
                        Trees.text(config, "service", "namespace"),
                        Trees.text(config, "service", "name"));
        String key = redirect == null ? config.toString() : config + " at " + redirect.port();
        HookClient present = clients.get(key);
        if (present != null) {
            return present;
        }
        HookClient made;
        try {
            made = config.path("service").isObject() ? service(config, redirect) : url(config);
        } catch (IOException | TlsException | IllegalArgumentException e) {
            throw new HookException(String.valueOf(e.getMessage()), e);
        }
        clients.put(key, made);
        if (clients.size() > MAX_CLIENTS) {
            HookClient oldest = clients.remove(clients.keySet().iterator().next());
            if (oldest != null) {
                oldest.close();
                oldest.forget(clients.values());
            }
        }
        return made;
    }

    private HookClient service(JsonNode config, @Nullable Redirect redirect) throws IOException {
        JsonNode service = config.path("service");
        String namespace = Trees.text(service, "namespace");
        String name = Trees.text(service, "name");
        int port = (int) Trees.number(service, HTTPS, "port");
        String host = name + "." + namespace + ".svc";
        URI url = URI.create("https://" + host + ":" + port + clean(Trees.text(service, "path")));
        RemoteServer.Route route =
                redirect == null
                        ? routes.to(namespace, name, port)
                        : RemoteServer.to("127.0.0.1", redirect.port());
        String trusted = redirect == null ? CaBundles.pem(config) : redirect.authority();
        return client(
                url,
                credentials.of(host, port, trusted),
                // As upstream, expect the Service's name even from the target of an HTTP redirect.
                (at, tls) ->
                        Urls.sameHostAndPort(at, url)
                                ? RemoteServer.following(Urls.authority(at), host, route, tls)
                                : outside(at, host, tls),
                redirect);
    }

    private HookClient url(JsonNode config) throws IOException {
        URI url;
        try {
            url = GoUrl.uri(Trees.text(config, "url"));
        } catch (IllegalArgumentException e) {
            throw new IOException("Unparsable URL: " + e.getMessage(), e);
        }
        if (Urls.authority(url).isEmpty()) {
            throw new IOException("webhook configuration must have either service or URL");
        }
        return client(
                URI.create("https://" + Urls.authority(url) + clean(url.getPath())),
                credentials.of(Urls.host(url), Urls.portOrDefault(url), CaBundles.pem(config)),
                (at, tls) -> outside(at, Urls.host(at), tls),
                null);
    }

    private RemoteServer outside(URI url, String name, RemoteServer.TlsSource tls) {
        NodeRoutes nodes = routes.nodes();
        // A proxy would get around the route, which is what refuses the calls of a confined server.
        URI proxy = nodes.confined() ? null : ProxyVariables.ofThisProcess().proxy(url);
        return RemoteServer.via(
                proxy, url, name, nodes.toHost(Urls.host(url), Urls.portOrDefault(url)), tls);
    }

    private HookClient client(
            URI url,
            Credentials login,
            WebhookClient.Servers servers,
            @Nullable Redirect redirect) {
        RestClientMetrics requests = new RestClientMetrics(metrics, Urls.authority(url));
        return new HookClient(
                new WebhookClient(url, login, servers, requests),
                largeAnswers,
                url,
                TreeCodec.of(new ReviewTypes(schema)),
                requests,
                redirect);
    }

    /** Upstream's client passes the decoded path through {@code path.Join}. */
    private static String clean(String path) {
        return UrlEscapes.encodePath(GoPath.clean(path));
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(HookClient::close);
        clients.clear();
    }
}
