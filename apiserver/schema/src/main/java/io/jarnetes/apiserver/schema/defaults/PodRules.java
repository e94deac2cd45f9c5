package io.jarnetes.apiserver.schema.defaults;

import io.jarnetes.kubemodel.Trees;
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

    private static void hostPorts(ObjectNode container) {
        for (ObjectNode port : Trees.objects(container, "ports")) {
            if (Trees.unset(port.get("hostPort")) && !Trees.unset(port.get("containerPort"))) {
                port.set("hostPort", port.path("containerPort").deepCopy());
            }
        }
    }
}
