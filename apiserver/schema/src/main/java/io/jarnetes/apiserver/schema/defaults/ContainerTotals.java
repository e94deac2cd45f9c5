package io.jarnetes.apiserver.schema.defaults;

import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests or limits of all containers of a pod together. */
public final class ContainerTotals {

    private ContainerTotals() {}

    /**
     * For {@code requests} or {@code limits}: the sum of the containers and sidecars, but at least
     * what an init container needs beside the sidecars that started before it.
     */
    public static Map<String, Quantity> of(JsonNode spec, String kind) {
        Map<String, Quantity> sum = new TreeMap<>();
        for (ObjectNode container : Trees.objects(spec, "containers")) {
            add(sum, container, kind);
        }
        Map<String, Quantity> sidecars = new TreeMap<>();
        Map<String, Quantity> peak = new TreeMap<>();
        for (ObjectNode init : Trees.objects(spec, "initContainers")) {
            Map<String, Quantity> now = new TreeMap<>(sidecars);
            add(now, init, kind);
            if (Trees.text(init, "restartPolicy").equals("Always")) {
                add(sum, init, kind);
                sidecars = now;
            }
            now.forEach((k, v) -> peak.merge(k, v, (a, b) -> a.compareTo(b) >= 0 ? a : b));
        }
        peak.forEach((k, v) -> sum.merge(k, v, (a, b) -> a.compareTo(b) >= 0 ? a : b));
        return sum;
    }

    private static void add(Map<String, Quantity> sum, ObjectNode container, String kind) {
        for (Map.Entry<String, JsonNode> request :
                container.path("resources").path(kind).properties()) {
            try {
                Quantity amount = Quantity.parse(request.getValue().asString(""));
                sum.merge(request.getKey(), amount, Quantity::plus);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        "invalid quantity in a decoded object: " + request, e);
            }
        }
    }
}
