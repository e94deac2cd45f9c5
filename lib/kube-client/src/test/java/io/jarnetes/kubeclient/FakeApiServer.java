package io.jarnetes.kubeclient;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An apiserver for controllers under test: HTTP on a loopback port, with a {@link FakeStore} behind
 * it, lists, watches and discovery. A test can hold watches back, break them, and refuse requests.
 */
public final class FakeApiServer implements Settler.Server, AutoCloseable {

    /**
     * One request.
     *
     * @param name empty for a request to the whole collection
     */
    public record Ask(
            String method, Resource resource, String namespace, String name, String subresource) {

        @Override
        public String toString() {
            String object = namespace.isEmpty() ? name : namespace + "/" + name;
            return method
                    + " "
                    + resource.plural()
                    + (object.isEmpty() ? "" : " " + object)
                    + (subresource.isEmpty() ? "" : " " + subresource);
        }
    }

    private static final String BY_NODE = "spec.nodeName=";
    private static final String BY_NAME = "metadata.name=";
    private static final Set<String> OF_NAMESPACES = Set.of("status", "finalize");

    private final FakeStore store;
    private final HttpServer http;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Resource> resources = new ConcurrentSkipListMap<>();
    private final FakeWatches watches;
    private final AtomicInteger answering = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final List<Ask> writes = new ArrayList<>();
    private final Set<String> invalid = new ConcurrentSkipListSet<>();
    private volatile Function<Ask, @Nullable ApiException> refusals = ask -> null;
    private volatile Predicate<JsonNode> allowed = spec -> false;

    /**
     * @param served the resources that discovery lists; requests for any other resource work too
     */
    public FakeApiServer(FakeStore store, List<Resource> served) {
        this.store = store;
        this.watches = new FakeWatches(store);
        served.forEach(this::serve);
        try {
            http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        http.setExecutor(threads);
        http.createContext("/", this::handle);
        http.start();
    }

    /** Adds a resource to discovery, as a CRD does. */
    public void serve(Resource resource) {
        resources.put(resource.apiVersion() + "/" + resource.plural(), resource);
    }

    public FakeStore store() {
        return store;
    }

    public KubeConfig config() {
        return new KubeConfig(
                "http://127.0.0.1:" + http.getAddress().getPort(), null, null, null, null, false);
    }

    public ApiClient client() {
        try {
            return ApiClient.connect(config(), "test/v1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Refuses each request for which the rule returns an exception, with that exception. */
    public void refuse(Function<Ask, @Nullable ApiException> rule) {
        refusals = rule;
    }

    /** Refuses, with 403 and the message "refused", the requests that begin like "POST pods". */
    public void forbid(String request) {
        ApiException refusal =
                ApiException.of(403, FakeRefusals.status(403, "Forbidden", "refused"));
        refuse(ask -> ask.toString().startsWith(request) ? refusal : null);
    }

    /** Allows SubjectAccessReviews whose spec matches; all others are denied. */
    public void allow(Predicate<JsonNode> rule) {
        allowed = rule;
    }

    /** Holds back all further events of this resource's watches until {@link #release}. */
    public void hold(Resource resource) {
        watches.hold(resource);
    }

    public void release(Resource resource) {
        watches.release(resource);
    }

    /** Closes all open watches. */
    public void breakWatches() {
        watches.breakAll();
    }

    /** All write requests so far, refused ones included. */
    public List<Ask> writes() {
        synchronized (writes) {
            return List.copyOf(writes);
        }
    }

    /** The number of requests so far. */
    public int requests() {
        return requests.get();
    }

    @Override
    public long progress() {
        return store.revision() + requests();
    }

    @Override
    public void check() {
        store.check();
    }

    /** Whether a request other than a watch is in progress. */
    @Override
    public boolean answering() {
        return answering.get() > 0;
    }

    /** Whether the informer's watch is open, and has no events to send after this revision. */
    @Override
    public boolean delivered(Informer informer, long revision) {
        URI uri = URI.create(informer.address());
        return watches.delivered(
                scope(ask("GET", uri.getRawPath()), query(uri.getRawQuery())), revision);
    }

    private static FakeWatches.Scope scope(Ask ask, Map<String, String> query) {
        return new FakeWatches.Scope(
                ask.resource(), ask.namespace(), query.getOrDefault("fieldSelector", ""));
    }

    private void handle(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            Map<String, String> query = query(exchange.getRequestURI().getRawQuery());
            byte[] body = exchange.getRequestBody().readAllBytes();
            try {
                if (query.containsKey("watch")) {
                    watch(exchange, query);
                } else {
                    request(exchange, query, body);
                }
            } catch (ApiException e) {
                answer(exchange, e.code(), (ObjectNode) e.status());
            }
        }
    }

    private void watch(HttpExchange exchange, Map<String, String> query) throws IOException {
        Ask ask = ask("GET", exchange.getRequestURI().getRawPath());
        refuse(ask);
        long from = Long.parseLong(query.getOrDefault("resourceVersion", "0"));
        watches.serve(exchange, scope(ask, query), from);
    }

    private void request(HttpExchange exchange, Map<String, String> query, byte[] body)
            throws IOException {
        answering.incrementAndGet();
        try {
            String path = exchange.getRequestURI().getRawPath();
            ObjectNode found = FakeDiscovery.of(path, resources.values());
            if (found != null) {
                answer(exchange, 200, found);
                return;
            }
            Ask ask = ask(exchange.getRequestMethod(), path);

            ObjectNode tree = body.length == 0 ? Trees.object() : Json.parse(body);
            String type = exchange.getRequestHeaders().getFirst("Content-Type");
            boolean strategic = type != null && type.contains("strategic");
            if (body.length > 0) {
                ModelCheck.problems(ask, tree, strategic)
                        .forEach(problem -> invalid.add(ask + ": " + problem));
            }
            refuse(ask);
            answer(
                    exchange,
                    ask.method().equals("POST") ? 201 : 200,
                    perform(ask, tree, strategic, query));
        } finally {
            answering.decrementAndGet();
        }
    }

    private void refuse(Ask ask) {
        if (!ask.method().equals("GET")) {
            synchronized (writes) {
                writes.add(ask);
            }
        }
        ApiException refusal = refusals.apply(ask);
        if (refusal != null) {
            throw refusal;
        }
    }

    private static Map<String, String> query(@Nullable String text) {
        Map<String, String> query = new LinkedHashMap<>();
        for (String pair : text == null ? new String[0] : text.split("&")) {
            int at = pair.indexOf('=');
            query.put(at < 0 ? pair : pair.substring(0, at), at < 0 ? "" : pair.substring(at + 1));
        }
        return query;
    }

    private static void answer(HttpExchange exchange, int code, ObjectNode tree)
            throws IOException {
        byte[] bytes = Json.bytes(tree);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private Ask ask(String method, String path) {
        String[] parts = path.substring(1).split("/");
        boolean core = parts[0].equals("api");
        String group = core ? "" : parts[1];
        int at = core ? 1 : 2;
        String version = parts[at++];
        boolean namespaced =
                parts[at].equals("namespaces")
                        && parts.length > at + 2
                        && !OF_NAMESPACES.contains(parts[at + 2]);
        String namespace = namespaced ? parts[at + 1] : "";
        at = namespaced ? at + 2 : at;
        String plural = parts[at];
        return new Ask(
                method,
                resource(group, version, plural, namespaced),
                namespace,
                parts.length > at + 1 ? parts[at + 1] : "",
                parts.length > at + 2 ? parts[at + 2] : "");
    }

    private Resource resource(String group, String version, String plural, boolean namespaced) {
        String apiVersion = group.isEmpty() ? version : group + "/" + version;
        Resource known = resources.get(apiVersion + "/" + plural);
        if (known != null) {
            return known;
        }
        String singular = plural.substring(0, plural.length() - 1);
        String kind = Character.toUpperCase(singular.charAt(0)) + singular.substring(1);
        return new Resource(group, version, plural, kind, namespaced);
    }

    /** The field selectors that controllers use: pods by their node, and any object by its name. */
    static Predicate<KubeObject> wanted(String fieldSelector) {
        if (fieldSelector.isEmpty()) {
            return object -> true;
        }
        String selector = URLDecoder.decode(fieldSelector, StandardCharsets.UTF_8);
        if (selector.startsWith(BY_NAME)) {
            return object -> object.name().equals(selector.substring(BY_NAME.length()));
        }
        if (!selector.startsWith(BY_NODE)) {
            throw new IllegalArgumentException("unsupported selector: " + selector);
        }
        String node = selector.substring(BY_NODE.length());
        return object -> object.text("spec", "nodeName").equals(node);
    }

    private ObjectNode perform(
            Ask ask, ObjectNode body, boolean strategic, Map<String, String> query) {
        Resource resource = ask.resource();
        return switch (ask.method()) {
            case "GET" ->
                    ask.name().isEmpty()
                            ? list(ask, query)
                            : store.get(resource, ask.namespace(), ask.name()).tree();
            case "POST" -> {
                if (ask.subresource().equals("binding")) {
                    store.bind(ask.namespace(), ask.name(), body);
                    yield Json.of("kind", "Status", "status", "Success");
                }
                if (resource.plural().equals("subjectaccessreviews")) {
                    body.set("status", Json.of("allowed", allowed.test(body.path("spec"))));
                    yield body;
                }
                if (ask.subresource().equals("token")) {
                    yield Json.of("status", Json.of("token", ask.name()));
                }
                yield store.create(resource, ask.namespace(), body).tree();
            }
            case "PUT" -> store.update(resource, body, ask.subresource()).tree();
            case "PATCH" ->
                    store.patch(
                                    resource,
                                    ask.namespace(),
                                    ask.name(),
                                    ask.subresource(),
                                    body,
                                    strategic)
                            .tree();
            default -> {
                delete(ask, body, query);
                yield Json.of("kind", "Status", "status", "Success");
            }
        };
    }

    private void delete(Ask ask, ObjectNode options, Map<String, String> query) {
        if (!ask.name().isEmpty()) {
            store.delete(ask.resource(), ask.namespace(), ask.name(), options);
            return;
        }
        for (ObjectNode item : Trees.objects(list(ask, query), "items")) {
            store.delete(ask.resource(), Trees.namespace(item), Trees.name(item), options);
        }
    }

    /** The token of the next page is the last key of this one. */
    private ObjectNode list(Ask ask, Map<String, String> query) {
        String after =
                URLDecoder.decode(query.getOrDefault("continue", ""), StandardCharsets.UTF_8);
        int limit = Integer.parseInt(query.getOrDefault("limit", "0"));
        synchronized (store) {
            List<KubeObject> items =
                    store.list(ask.resource(), ask.namespace()).stream()
                            .filter(wanted(query.getOrDefault("fieldSelector", "")))
                            .filter(item -> item.key().compareTo(after) > 0)
                            .toList();
            ObjectNode metadata = Json.of("resourceVersion", Long.toString(store.revision()));
            if (limit > 0 && items.size() > limit) {
                items =
                        items.stream()
                                .sorted(Comparator.comparing(KubeObject::key))
                                .limit(limit)
                                .toList();
                metadata.put("continue", items.getLast().key());
            }
            return Json.of(
                    "kind",
                    ask.resource().kind() + "List",
                    "metadata",
                    metadata,
                    "items",
                    items.stream().map(KubeObject::tree).toList());
        }
    }

    /**
     * Fails the test if {@link ModelCheck} found a problem in any write. An error in the response
     * would not do that, because controllers ignore or retry errors.
     */
    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        if (!invalid.isEmpty()) {
            throw new AssertionError("invalid writes:\n" + String.join("\n", invalid));
        }
    }
}
