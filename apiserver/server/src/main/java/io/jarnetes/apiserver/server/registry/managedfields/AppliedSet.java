package io.jarnetes.apiserver.server.registry.managedfields;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** All fields that a configuration sets (structured-merge-diff's {@code ToFieldSet}). */
final class AppliedSet {

    private final FieldSet set = new FieldSet();
    private final List<String> path = new ArrayList<>();

    private AppliedSet() {}

    static FieldSet of(Shape shape, ObjectNode config) {
        AppliedSet walk = new AppliedSet();
        walk.visit(shape, config);
        return walk.set;
    }

    private void visit(Shape shape, JsonNode node) {
        switch (shape.kind(node)) {
            case LEAF -> set.insert(path);
            case MAP -> map(shape, node);
            case LIST -> list(shape, node);
        }
    }

    private void map(Shape shape, JsonNode map) {
        for (Map.Entry<String, JsonNode> each : map.properties()) {
            JsonNode value = each.getValue();
            path.add("f:" + each.getKey());
            visit(shape.child(each.getKey()), value);
            boolean emptyMap = value.isObject() && value.isEmpty();
            if (value.isNull() || emptyMap || shape.declared(each.getKey()) == null) {
                set.insert(path);
            }
            path.removeLast();
        }
    }

    private void list(Shape shape, JsonNode list) {
        PathElements.index(shape, list)
                .forEach((element, items) -> {
                    path.add(element);
                    if (items.size() == 1) {
                        visit(shape.item(), items.getFirst());
                    }
                    set.insert(path);
                    path.removeLast();
                });
    }
}
