package io.jarnetes.apiserver.schema.defaults;

import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Trees;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults that pods have and pod templates don't. */
final class PodRules {
    private PodRules() {}

    static void pod(ObjectNode pod) {
        ObjectNode spec = Trees.child(pod, "spec");
        for (String list : new String[] {"containers", "initContainers"}) {
            for (ObjectNode container : Trees.objects(spec, list)) {
                requestsFromLimits(container);
                if (spec.path("hostNetwork").asBoolean(false)) {
                    hostPorts(container);
                }
            }
        }
        hugePageLimits(spec);
        podRequests(spec);
        if (spec.path("terminationGracePeriodSeconds").asLong(0) < 0) {
            spec.put("terminationGracePeriodSeconds", 1L);
        }
        if (!spec.has("enableServiceLinks")) {
            spec.put("enableServiceLinks", true);
        }
    }

    private static void requestsFromLimits(ObjectNode container) {
        if (!container.at("/resources/limits").isEmpty()) {
            ObjectNode resources = Trees.child(container, "resources");
            Trees.fill(resources.get("limits"), Trees.child(resources, "requests"));
        }
    }

    /** A pod with resources of its own gets the limits for huge pages that its containers have. */
    private static void hugePageLimits(ObjectNode spec) {
        if (spec.at("/resources/limits").isEmpty() && spec.at("/resources/requests").isEmpty()) {
            return;
        }
        ObjectNode resources = Trees.child(spec, "resources");
        PodResources.ofContainers(spec, "limits")
                .forEach((name, total) -> {
                    if (name.startsWith("hugepages-")
                            && !resources.path("requests").has(name)
                            && !resources.path("limits").has(name)) {
                        Trees.child(resources, "limits").put(name, total.text());
                    }
                });
    }

    private static void hostPorts(ObjectNode container) {
        for (ObjectNode port : Trees.objects(container, "ports")) {
            if (Trees.unset(port.get("hostPort"))) {
                port.set("hostPort", port.path("containerPort").deepCopy());
            }
        }
    }

    /**
     * Sets pod-level requests where only pod-level limits were given: to what the containers
     * request, or else to the limit.
     */
    private static void podRequests(ObjectNode spec) {
        if (spec.at("/resources/limits").isEmpty()) {
            return;
        }
        ObjectNode resources = Trees.child(spec, "resources");
        ObjectNode requests = Trees.child(resources, "requests");
        PodResources.ofContainers(spec, "requests")
                .forEach((name, total) -> {
                    if (!requests.has(name) && (name.equals("cpu") || name.equals("memory"))) {
                        requests.put(name, total.text());
                    }
                });
        for (Map.Entry<String, JsonNode> limit : resources.path("limits").properties()) {
            String name = limit.getKey();
            boolean supported =
                    name.equals("cpu") || name.equals("memory") || name.startsWith("hugepages-");
            if (supported && !requests.has(name)) {
                requests.set(name, limit.getValue().deepCopy());
            }
        }
    }
}
