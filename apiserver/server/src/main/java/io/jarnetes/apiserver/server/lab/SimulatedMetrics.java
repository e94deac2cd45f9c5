package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.aggregation.FallbackApi;
import io.jarnetes.apiserver.server.aggregation.RemoteResources;
import io.jarnetes.apiserver.server.endpoints.Warnings;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.options.AddonNames;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stands in for metrics-server on simulated nodes, with the usage that Pods' annotations give. The
 * answers are computed from the Pods at each request, so nothing runs while nobody asks.
 */
public final class SimulatedMetrics implements FallbackApi {

    private static final GroupVersion VERSION = new GroupVersion("metrics.k8s.io", "v1beta1");

    /** That of metrics-server's APIService. */
    private static final int PRIORITY = 100;

    private static final String ANNOTATION = "jarnetes.io/%s-usage";

    /** Beyond any machine, and small enough for sums. */
    private static final BigDecimal MAX_USAGE = BigDecimal.valueOf(1L << 42);

    private final Registry registry;
    private final NodeRoutes nodes;
    private final ServedResources own;
    private final InstantSource clock;

    private record Usage(long milliCores, long bytes) {

        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage more) {
            return new Usage(milliCores + more.milliCores, bytes + more.bytes);
        }

        /** One of several nearly equal parts, which add up to the whole. */
        Usage part(int index, int parts) {
            return new Usage((milliCores + index) / parts, (bytes + index) / parts);
        }

        ObjectNode tree() {
            return Json.of(
                    "cpu",
                            Quantity.of(
                                            BigDecimal.valueOf(milliCores, 3),
                                            Quantity.Format.DECIMAL_SI)
                                    .toString(),
                    "memory",
                            Quantity.of(BigDecimal.valueOf(bytes), Quantity.Format.BINARY_SI)
                                    .toString());
        }
    }

    @Inject
    public SimulatedMetrics(
            Registry registry, NodeRoutes nodes, ServedResources own, InstantSource clock) {
        this.registry = registry;
        this.nodes = nodes;
        this.own = own;
        this.clock = clock;
    }

    /** Whether they are turned on, and no CRD has taken their place. */
    @Override
    public boolean isOn() {
        return !nodes.config().simulatedNodes().isEmpty()
                && !nodes.config().missingAddons().contains(AddonNames.METRICS)
                && !own.all().has(VERSION);
    }

    @Override
    public GroupVersion version() {
        return VERSION;
    }

    @Override
    public ResourceTable addTo(ResourceTable table) {
        var version = new ApiGroup.ApiVersion(VERSION.version(), PRIORITY);
        return table.plus(
                List.of(new ApiGroup(VERSION.group(), PRIORITY, List.of(version))),
                List.of(resource("nodes"), resource("pods")));
    }

    private static ResourceDefinition resource(String plural) {
        ObjectNode entry =
                Json.of(
                        "kind",
                        kind(plural),
                        "namespaced",
                        plural.equals("pods"),
                        "verbs",
                        List.of("get", "list"));
        return RemoteResources.resource(VERSION, plural, entry, List.of());
    }

    private static String kind(String plural) {
        return plural.equals("pods") ? "PodMetrics" : "NodeMetrics";
    }

    @Override
    public void handle(ApiRequest request, ApiResponse response) {
        RequestInfo info = request.info();
        boolean pods = info.resource().equals("pods");
        if (!info.subresource().isEmpty()
                || !pods && (!info.resource().equals("nodes") || info.inNamespace())) {
            throw ApiException.noSuchResource();
        }
        GroupResource resource = new GroupResource(VERSION.group(), info.resource());
        if (!info.verb().equals("get") && !info.verb().equals("list")) {
            throw ApiException.methodNotSupported(resource, info.verb());
        }
        Query query = new Query(request.query());
        List<KubeObject> objects =
                list(
                                info.resource(),
                                info.namespace(),
                                query.text("labelSelector"),
                                query.text("fieldSelector"))
                        .filter(each ->
                                info.verb().equals("list") || each.name().equals(info.name()))
                        .toList();
        List<String> invalid = new ArrayList<>();
        List<ObjectNode> items = pods ? ofPods(objects, invalid) : ofNodes(objects, invalid);
        ObjectNode body =
                Json.of(
                        "kind",
                        kind(info.resource()),
                        "apiVersion",
                        VERSION.group() + "/" + VERSION.version());
        if (info.verb().equals("list")) {
            body.put("kind", kind(info.resource()) + "List").putObject("metadata");
            body.putArray("items").addAll(items);
        } else if (items.isEmpty()) {
            throw ApiException.notFound(resource, info.name());
        } else {
            body.setAll(items.getFirst());
        }
        RequestListener.current().missing(MissingAddons.SIMULATED_USAGE.problem());
        String simulated = MissingAddons.SIMULATED_USAGE.text(nodes.workers());
        Stream.concat(Stream.of(simulated), invalid.stream().limit(1))
                .forEach(text -> response.addHeader("Warning", Warnings.header(text)));
        response.sendText(200, "application/json", body + "\n");
    }

    private Stream<KubeObject> list(String plural, String namespace, String labels, String fields) {
        ListOptions options = new ListOptions(labels, fields, "", "", 0, "", false, null, null);
        return registry.find(new GroupResource("", plural), "").stream()
                .flatMap(store ->
                        store.list(RequestContext.internal(namespace), options).items().stream())
                .map(StoredObject::treeWithoutManagedFields)
                .map(KubeObject::of);
    }

    private List<ObjectNode> ofPods(List<KubeObject> pods, List<String> invalid) {
        List<ObjectNode> items = new ArrayList<>();
        for (Pod pod : Pod.all(pods)) {
            List<String> running = running(pod);
            if (!running.isEmpty()) {
                Usage usage = usage(pod, invalid);
                ObjectNode item = item(pod);
                for (int i = 0; i < running.size(); i++) {
                    item.withArrayProperty("containers")
                            .add(
                                    Json.of(
                                            "name",
                                            running.get(i),
                                            "usage",
                                            usage.part(i, running.size()).tree()));
                }
                items.add(item);
            }
        }
        return items;
    }

    private List<ObjectNode> ofNodes(List<KubeObject> all, List<String> invalid) {
        Map<String, Usage> sums = new HashMap<>();
        list("pods", "", "", "")
                .map(Pod::new)
                .filter(pod -> !running(pod).isEmpty())
                .forEach(pod -> sums.merge(pod.nodeName(), usage(pod, invalid), Usage::plus));
        return all.stream()
                .filter(node -> nodes.isSimulated(node.name()) && node.conditionTrue("Ready"))
                .map(node ->
                        item(node).set("usage", sums.getOrDefault(node.name(), Usage.NONE).tree()))
                .toList();
    }

    /** The names of its simulated containers that run. */
    private List<String> running(Pod pod) {
        return Stream.concat(pod.initContainerStatuses().stream(), pod.containerStatuses().stream())
                .filter(status -> status.running() && nodes.isSimulated(pod.nodeName()))
                .map(ContainerStatus::name)
                .toList();
    }

    /** The window is short because an autoscaler ignores one that began before a Pod was ready. */
    private ObjectNode item(KubeObject object) {
        String now = KubeObject.time(clock.instant());
        ObjectNode metadata = Json.of("name", object.name(), "creationTimestamp", now);
        Trees.putUnlessEmpty(metadata, "namespace", object.namespace());
        metadata.set("labels", Json.tree(object.labels()));
        metadata.putObject("annotations").put("jarnetes.io/simulated", "true");
        return Json.of("metadata", metadata, "timestamp", now, "window", "1s");
    }

    private static Usage usage(Pod pod, List<String> invalid) {
        return new Usage(
                amount(pod, "cpu", "1m", invalid).milliValue(),
                amount(pod, "memory", "1Mi", invalid).longValue());
    }

    private static Quantity amount(Pod pod, String resource, String idle, List<String> invalid) {
        String key = ANNOTATION.formatted(resource);
        try {
            Quantity given = Quantity.parse(pod.annotations().getOrDefault(key, idle));
            if (given.value().signum() >= 0 && given.value().compareTo(MAX_USAGE) <= 0) {
                return given;
            }
        } catch (NumberFormatException _) {
            // Reported below, like a number out of range.
        }
        invalid.add(
                "the annotation %s of the Pod %s is ignored: it must be a quantity such as %s"
                        .formatted(key, pod.key(), idle));
        return Quantity.parse(idle);
    }
}
