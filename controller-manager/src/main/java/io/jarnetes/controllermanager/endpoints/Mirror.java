package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.networking.Endpoints;
import io.jarnetes.kubemodel.parts.EndpointAddress;
import io.jarnetes.kubemodel.parts.EndpointPort;
import io.jarnetes.kubemodel.parts.EndpointSubset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Computes the EndpointSlices that mirror an Endpoints object; pure functions. */
final class Mirror {

    static final String MANAGER = "endpointslicemirroring-controller.k8s.io";

    private static final Set<String> NOT_MIRRORED =
            Set.of(Backends.TRIGGER_TIME, "kubectl.kubernetes.io/last-applied-configuration");

    private final Endpoints endpoints;
    private final int most;

    private Mirror(Endpoints endpoints, int most) {
        this.endpoints = endpoints;
        this.most = most;
    }

    /**
     * One slice for each combination of ports and address family.
     *
     * @param most the number of addresses to take from each subset; upstream drops the others, too
     */
    static List<ObjectNode> of(Endpoints endpoints, int most) {
        return new Mirror(endpoints, most).slices();
    }

    private List<ObjectNode> slices() {
        List<ObjectNode> slices = new ArrayList<>();
        for (EndpointSubset subset : endpoints.subsets()) {
            Map<String, ArrayNode> byFamily = new LinkedHashMap<>();
            add(byFamily, subset.addresses(), true);
            add(byFamily, subset.notReadyAddresses(), false);
            byFamily.forEach((family, all) -> slices.add(slice(family, all, subset)));
        }
        return slices;
    }

    private void add(
            Map<String, ArrayNode> byFamily, List<EndpointAddress> addresses, boolean ready) {
        for (EndpointAddress address : addresses) {
            String ip = address.ip();
            ArrayNode list =
                    byFamily.computeIfAbsent(
                            ip.contains(":") ? "IPv6" : "IPv4", family -> Trees.array());
            if (list.size() < most) {
                list.add(endpoint(address.tree(), ip, ready));
            }
        }
    }

    private static ObjectNode endpoint(JsonNode address, String ip, boolean ready) {
        ObjectNode endpoint =
                Json.of("addresses", List.of(ip), "conditions", Json.of("ready", ready));
        for (String field : List.of("hostname", "nodeName", "targetRef")) {
            if (Trees.present(address, field)) {
                endpoint.set(field, address.path(field).deepCopy());
            }
        }
        return endpoint;
    }

    private ObjectNode slice(String family, ArrayNode all, EndpointSubset subset) {
        ObjectNode slice = Json.of("addressType", family, "endpoints", all);
        slice.set("ports", ports(subset.ports()));
        slice.set("metadata", metadata());
        return slice;
    }

    private static ArrayNode ports(List<EndpointPort> ports) {
        ArrayNode array = Trees.array();
        for (EndpointPort port : ports) {
            ObjectNode tree =
                    Json.of(
                            "name", port.name(),
                            "port", port.port(),
                            "protocol", port.protocol());
            Trees.putUnlessEmpty(tree, "appProtocol", port.appProtocol());
            array.add(tree);
        }
        return array;
    }

    private ObjectNode metadata() {
        ObjectNode labels = Trees.object();
        endpoints.labels().forEach(labels::put);
        labels.put(Slices.SERVICE_NAME, endpoints.name());
        labels.put(Slices.MANAGED_BY, MANAGER);
        ObjectNode annotations = Trees.object();
        endpoints
                .annotations()
                .forEach((name, value) -> {
                    if (!NOT_MIRRORED.contains(name)) {
                        annotations.put(name, value);
                    }
                });
        ObjectNode metadata =
                Json.of(
                        "generateName",
                        endpoints.name() + "-",
                        "namespace",
                        endpoints.namespace(),
                        "labels",
                        labels);
        if (!annotations.isEmpty()) {
            metadata.set("annotations", annotations);
        }
        metadata.withArrayProperty("ownerReferences")
                .add(Resource.ENDPOINTS.controllerReference(endpoints).tree());
        return metadata;
    }
}
