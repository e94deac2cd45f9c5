package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the EndpointSlices of a Service. Pods with the same ports share slices, up to a maximum
 * size; without pods there is one empty slice.
 */
final class Slices {

    static final String SERVICE_NAME = "kubernetes.io/service-name";
    static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    static final String MANAGER = "endpointslice-controller.k8s.io";

    /** The slices to write. */
    record Changes(List<ObjectNode> create, List<ObjectNode> update, List<EndpointSlice> delete) {}

    private final Service service;
    private final Function<String, String> zones;
    private final int most;

    /**
     * @param zones returns the zone of a node; empty where it has none
     * @param most the most endpoints in a slice
     */
    Slices(Service service, Function<String, String> zones, int most) {
        this.service = service;
        this.zones = zones;
        this.most = most;
    }

    /**
     * @param existing the slices of this Service and manager
     */
    Changes reconcile(List<Backends.Backend> backends, List<EndpointSlice> existing) {
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<EndpointSlice> spare = new ArrayList<>(existing);
        for (String family : families()) {
            Map<List<Backends.Port>, List<Backends.Backend>> groups = new LinkedHashMap<>();
            for (Backends.Backend backend : backends) {
                if (!address(backend.pod(), family).isEmpty()) {
                    groups.computeIfAbsent(backend.ports(), ports -> new ArrayList<>())
                            .add(backend);
                }
            }
            if (groups.isEmpty()) {
                groups.put(List.of(), List.of());
            }
            groups.forEach(
                    (ports, group) -> chunks(family, ports, group, spare, backends, changes));
        }
        changes.delete().addAll(spare);
        return changes;
    }

    private List<String> families() {
        List<String> families = service.ipFamilies();
        return families.isEmpty() ? List.of("IPv4") : families;
    }

    private static String address(Pod pod, String family) {
        boolean six = family.equals("IPv6");
        for (String text : pod.podIps()) {
            if (text.contains(":") == six) {
                return text;
            }
        }
        String only = pod.podIp();
        return only.contains(":") == six ? only : "";
    }

    private void chunks(
            String family,
            List<Backends.Port> ports,
            List<Backends.Backend> group,
            List<EndpointSlice> spare,
            List<Backends.Backend> all,
            Changes changes) {
        int at = 0;
        do {
            List<Backends.Backend> chunk = group.subList(at, Math.min(at + most, group.size()));
            ObjectNode content = content(family, ports, chunk, all);
            EndpointSlice old = take(spare, family, content);
            if (old == null) {
                changes.create().add(fresh(content));
            } else {
                ObjectNode tree = old.copy();
                merge(tree, content);
                if (!Trees.same(withoutTrigger(tree), withoutTrigger(old.tree()))) {
                    changes.update().add(tree);
                }
            }
            at += most;
        } while (at < group.size());
    }

    /** Takes the slice with these ports, or any of the family if there is none. */
    private static @org.jspecify.annotations.Nullable EndpointSlice take(
            List<EndpointSlice> spare, String family, ObjectNode content) {
        JsonNode ports = new EndpointSlice(KubeObject.of(content)).ports();
        EndpointSlice any = null;
        for (EndpointSlice slice : spare) {
            if (!slice.addressType().equals(family)) {
                continue;
            }
            if (Trees.same(slice.ports(), ports)) {
                spare.remove(slice);
                return slice;
            }
            any = any == null ? slice : any;
        }
        if (any != null) {
            spare.remove(any);
        }
        return any;
    }

    /** For comparisons: a new trigger time alone isn't worth a write. */
    private static ObjectNode withoutTrigger(ObjectNode tree) {
        ObjectNode copy = tree.deepCopy();
        if (copy.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(Backends.TRIGGER_TIME);
        }
        return copy;
    }

    private ObjectNode content(
            String family,
            List<Backends.Port> ports,
            List<Backends.Backend> chunk,
            List<Backends.Backend> all) {
        ArrayNode endpoints = Trees.array();
        chunk.forEach(backend -> endpoints.add(endpoint(backend, family)));
        ObjectNode labels = Trees.object();
        service.labels().forEach(labels::put);
        if (service.headless()) {
            labels.put(Backends.HEADLESS, "");
        }
        labels.put(SERVICE_NAME, service.name());
        labels.put(MANAGED_BY, MANAGER);
        ObjectNode content = Json.of("addressType", family, "endpoints", endpoints);
        if (ports.isEmpty()) {
            content.putNull("ports");
        } else {
            content.set("ports", ports(ports));
        }
        content.set(
                "metadata",
                Json.of(
                        "labels",
                        labels,
                        "annotations",
                        Json.of(
                                Backends.TRIGGER_TIME,
                                KubeObject.time(Backends.trigger(service, all)))));
        return content;
    }

    private static ArrayNode ports(List<Backends.Port> ports) {
        ArrayNode array = Trees.array();
        for (Backends.Port port : ports.stream().sorted(PortOrder.OF_SLICES).toList()) {
            ObjectNode tree =
                    Json.of("name", port.name(), "port", port.port(), "protocol", port.protocol());
            Trees.putUnlessEmpty(tree, "appProtocol", port.appProtocol());
            array.add(tree);
        }
        return array;
    }

    private ObjectNode endpoint(Backends.Backend backend, String family) {
        Pod pod = backend.pod();
        boolean serving = pod.ready();
        boolean publish = service.publishNotReadyAddresses();
        ObjectNode endpoint =
                Json.of(
                        "addresses",
                        List.of(address(pod, family)),
                        "conditions",
                        Json.of(
                                "ready",
                                publish || serving && !pod.deleting(),
                                "serving",
                                serving,
                                "terminating",
                                pod.deleting()),
                        "targetRef",
                        Json.of(
                                "kind", "Pod",
                                "namespace", pod.namespace(),
                                "name", pod.name(),
                                "uid", pod.uid()));
        String hostname = Backends.hostname(service, pod);
        Trees.putUnlessEmpty(endpoint, "hostname", hostname);
        if (!backend.node().isEmpty()) {
            endpoint.put("nodeName", backend.node());
            String zone = zones.apply(backend.node());
            Trees.putUnlessEmpty(endpoint, "zone", zone);
        }
        return endpoint;
    }

    private ObjectNode fresh(ObjectNode content) {
        ObjectNode metadata = content.withObjectProperty("metadata");
        metadata.put("generateName", service.name() + "-");
        metadata.put("namespace", service.namespace());
        metadata.withArrayProperty("ownerReferences")
                .add(Resource.SERVICES.controllerReference(service).tree());
        return content;
    }

    private static void merge(ObjectNode tree, ObjectNode content) {
        tree.set("endpoints", content.path("endpoints"));
        tree.set("ports", content.path("ports"));
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.set("labels", Trees.at(content, "metadata", "labels"));
        metadata.withObjectProperty("annotations")
                .setAll((ObjectNode) Trees.at(content, "metadata", "annotations"));
    }
}
