package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.discovery.OtherServers;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.reviews.ServiceRoutes;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteServer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The APIServices that other servers serve. */
@Singleton
public final class Aggregation implements Informer.Sink, OtherServers, AutoCloseable {

    /** The path of a version's OpenAPI document begins with this. */
    private static final String OPENAPI = "/openapi/v3";

    private final FrontProxy proxy;
    private final ServiceRoutes routes;
    private final FallbackApi fallback;
    private final AvailabilityChecks checks;
    private final AvailabilityMetrics metrics;
    private final Map<String, RemoteApi> byName = new HashMap<>();
    private volatile Map<GroupVersion, RemoteApi> apis = Map.of();

    @Inject
    Aggregation(
            Registry registry,
            Listers listers,
            FrontProxy proxy,
            ServiceRoutes routes,
            FallbackApi fallback,
            Metrics metrics,
            InstantSource clock,
            Supervisor supervisor,
            Log log) {
        this.proxy = proxy;
        this.routes = routes;
        this.fallback = fallback;
        this.metrics = new AvailabilityMetrics(metrics);

        this.checks =
                new AvailabilityChecks(
                        registry, listers, () -> apis, fallback.version(), clock, supervisor, log);
    }

    /** Forwards requests for other servers' groups, and gives all others to {@code own}. */
    public ApiHandler before(ApiHandler own) {
        return (request, response) -> {
            RemoteApi api = apis.isEmpty() ? null : find(request).orElse(null);
            boolean document = !request.info().isResourceRequest();
            if (!document && namesFallback(request.info()) && usesFallback()) {
                fallback.handle(request, response);
            } else if (api == null || (api.simulated() || isReplaced(api)) && document) {
                own.handle(request, response);
            } else {
                AggregatedRequests.forward(proxy, api, request, response);
            }
        };
    }

    private boolean namesFallback(RequestInfo info) {
        GroupVersion version = fallback.version();
        return info.apiGroup().equals(version.group())
                && info.apiVersion().equals(version.version());
    }

    /** A server that the user installs takes over only if it really answers. */
    private boolean usesFallback() {
        RemoteApi real = apis.get(fallback.version());
        return fallback.isOn() && (real == null || real.simulated() || !real.available());
    }

    private boolean isReplaced(RemoteApi api) {
        return api.version().equals(fallback.version()) && usesFallback();
    }

    @Override
    public Map<String, String> openApi() {
        Map<String, String> documents = new TreeMap<>();
        for (RemoteApi api : apis.values()) {
            String path = api.path().substring(1);
            String url = checks.documents().get(path);
            if (url != null) {
                documents.put(path, url);
            }
        }
        return documents;
    }

    private Optional<RemoteApi> find(ApiRequest request) {
        String path = request.path();
        String[] parts =
                (path.startsWith(OPENAPI) ? path.substring(OPENAPI.length()) : path).split("/", 5);
        // Everybody may read below /openapi, so only the document itself is forwarded from there.
        boolean named =
                (path.startsWith(OPENAPI) ? parts.length == 4 : parts.length > 3)
                        && parts[0].isEmpty()
                        && parts[1].equals("apis");
        return named
                ? Optional.ofNullable(apis.get(new GroupVersion(parts[2], parts[3])))
                : Optional.empty();
    }

    @Override
    public ResourceTable with(ResourceTable own) {
        List<RemoteApi> remote = apis.values().stream().filter(api -> !isReplaced(api)).toList();
        return with(usesFallback() ? fallback.addTo(own) : own, remote);
    }

    private ResourceTable with(ResourceTable own, List<RemoteApi> now) {
        if (now.isEmpty()) {
            return own;
        }
        Map<String, List<RemoteApi>> groups = new HashMap<>();
        now.forEach(api ->
                groups.computeIfAbsent(api.version().group(), name -> new ArrayList<>()).add(api));
        List<ApiGroup> more = new ArrayList<>();
        List<ResourceDefinition> resources = new ArrayList<>();
        groups.forEach((name, versions) -> {
            versions.sort(Comparator.comparingInt(RemoteApi::versionPriority).reversed());
            int priority = versions.stream().mapToInt(RemoteApi::priority).max().orElse(0);
            more.add(
                    new ApiGroup(
                            name,
                            priority,
                            versions.stream()
                                    .map(api ->
                                            new ApiGroup.ApiVersion(
                                                    api.version().version(), api.versionPriority()))
                                    .toList()));
            versions.forEach(api -> resources.addAll(checks.resources(api.version())));
        });
        more.sort(Comparator.comparingInt(ApiGroup::priorityMinimum).reversed());
        return own.plus(more, resources);
    }

    @Override
    public Set<GroupVersion> stale() {
        Set<GroupVersion> stale = new HashSet<>();
        apis.forEach((version, api) -> {
            if (!api.available() && !isReplaced(api)) {
                stale.add(version);
            }
        });
        return stale;
    }

    @Override
    public void replace(Map<String, ObjectNode> objects) {
        List.copyOf(byName.keySet()).stream()
                .filter(name -> !objects.containsKey(name))
                .forEach(this::drop);
        metrics.removeIf(name -> !objects.containsKey(name));
        objects.forEach(this::set);
        publish();
    }

    @Override
    public void put(String key, ObjectNode object) {
        set(key, object);
        publish();
    }

    @Override
    public void remove(String key) {
        drop(key);
        metrics.removeIf(key::equals);
        publish();
    }

    private void drop(String name) {
        RemoteApi gone = byName.remove(name);
        if (gone != null) {
            gone.server().close();
        }
    }

    private void set(String name, ObjectNode service) {
        metrics.put(name, service);
        JsonNode spec = service.path("spec");
        RemoteApi present = byName.get(name);
        if (present != null && present.spec().equals(spec)) {
            byName.put(name, RemoteApi.of(service, present.server()));
            return;
        }
        drop(name);
        if (spec.path("service").isObject()) {
            byName.put(name, RemoteApi.of(service, server(spec)));
        } else {
            checks.local(service);
        }
    }

    private RemoteServer server(JsonNode spec) {
        String namespace = Trees.text(spec, "service", "namespace");
        String name = Trees.text(spec, "service", "name");
        int port = (int) Trees.number(spec, 443, "service", "port");
        String host = name + "." + namespace + ".svc";
        return RemoteServer.following(
                host + ":" + port,
                host,
                routes.to(namespace, name, port),
                new ApiServiceTls(spec, proxy.identity()));
    }

    private void publish() {
        Map<GroupVersion, RemoteApi> now = new HashMap<>();
        byName.values().forEach(api -> now.put(api.version(), api));
        apis = Map.copyOf(now);
        if (!now.isEmpty()) {
            checks.soon();
        }
    }

    @Override
    public void close() {
        checks.close();
        apis.values().forEach(api -> api.server().close());
    }
}
