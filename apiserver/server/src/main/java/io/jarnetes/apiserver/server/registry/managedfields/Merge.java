package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.kubemodel.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Merges a configuration into an object. */
final class Merge {

    private Merge() {}

    /** Changes neither tree, and shares no container with them. */
    static ObjectNode of(Shape shape, ObjectNode live, ObjectNode config) {
        return (ObjectNode) into(shape, live.deepCopy(), config.deepCopy());
    }

    /** Null leaves a map or list as it is; only the end of their ownership removes its parts. */
    private static JsonNode into(Shape shape, @Nullable JsonNode live, JsonNode config) {
        Shape.Kind kind = shape.kind(config);
        if (kind == Shape.Kind.MAP && live instanceof ObjectNode map && !map.isEmpty()) {
            for (Map.Entry<String, JsonNode> each : config.properties()) {
                String name = each.getKey();
                map.set(name, into(shape.child(name), map.get(name), each.getValue()));
            }
            return map;
        }
        if (kind == Shape.Kind.LIST && live instanceof ArrayNode list && !list.isEmpty()) {
            return list(shape, list, config);
        }
        return config;
    }

    /**
     * Items of the configuration come in its order, and those that only the object has stay in
     * theirs. The two orders are joined at the items that both have: when the object's list reaches
     * the next of them in the configuration's order, the configuration catches up.
     */
    private static JsonNode list(Shape shape, ArrayNode live, JsonNode config) {
        Map<String, List<JsonNode>> present = PathElements.index(shape, live);
        Map<String, JsonNode> wanted = new LinkedHashMap<>();
        for (JsonNode item : config) {
            String element = PathElements.of(shape, item);
            List<JsonNode> same = present.getOrDefault(element, List.of());
            wanted.put(
                    element,
                    same.size() == 1 ? into(shape.item(), same.getFirst().deepCopy(), item) : item);
        }
        Deque<String> waiting = new ArrayDeque<>(wanted.keySet());
        Deque<String> shared = new ArrayDeque<>(waiting);
        shared.retainAll(present.keySet());
        ArrayNode merged = Trees.array();
        for (JsonNode item : live) {
            String element = PathElements.of(shape, item);
            if (!wanted.containsKey(element)) {
                merged.add(item);
            } else if (element.equals(shared.peek())) {
                shared.remove();
                String next;
                do {
                    next = waiting.remove();
                    merged.add(wanted.get(next));
                } while (!next.equals(element));
            }
        }
        waiting.forEach(element -> merged.add(wanted.get(element)));
        return merged;
    }
}
