package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The differences between two states of an object, field by field (structured-merge-diff's {@code
 * Compare}): atomic maps and lists, and empty ones, count as one field.
 */
final class Comparison {

    private final List<String> path = new ArrayList<>();
    private final FieldSet written = new FieldSet();
    private final FieldSet removed = new FieldSet();

    private final boolean decoded;

    private Comparison(boolean decoded) {
        this.decoded = decoded;
    }

    /**
     * @param decoded whether upstream has decoded the new state into Go's types, which drop most
     *     empty lists and maps. It compares the result of an apply before it decodes it.
     */
    static Comparison of(Shape shape, ObjectNode before, ObjectNode after, boolean decoded) {
        Comparison comparison = new Comparison(decoded);
        comparison.map(shape, before, after);
        return comparison;
    }

    /** The fields that are new or have another value. */
    FieldSet written() {
        return written;
    }

    FieldSet removed() {
        return removed;
    }

    /** Compares the node at the path; it is a missing node on the side that doesn't have it. */
    private void node(Shape shape, JsonNode before, JsonNode after) {
        Shape.Kind was = shape.kind(before);
        Shape.Kind is = shape.kind(after);
        if (was == Shape.Kind.MAP || is == Shape.Kind.MAP) {
            map(shape, before, after);
        } else if (was == Shape.Kind.LIST || is == Shape.Kind.LIST) {
            list(shape, before, after);
        }
        boolean whole =
                was == Shape.Kind.LEAF
                        || is == Shape.Kind.LEAF
                        || (before.isEmpty() && after.isEmpty());
        if (after.isMissingNode()) {
            if (!before.isMissingNode()) {
                removed.insert(path);
            }
        } else if (whole && !same(shape, before, after)) {
            written.insert(path);
        }
    }

    /** Upstream compares an atomic struct by the fields that Go writes, and a list exactly. */
    private boolean same(Shape shape, JsonNode before, JsonNode after) {
        if (!decoded
                || !(shape instanceof BuiltInShape)
                || !before.isObject()
                || !after.isObject()) {
            return Trees.same(before, after);
        }
        for (String name : after.propertyNames()) {
            Shape child = shape.child(name);
            if (!same(child, before.path(name), present(child, after.path(name)))) {
                return false;
            }
        }
        return after.propertyNames().containsAll(before.propertyNames());
    }

    private JsonNode present(Shape shape, JsonNode value) {
        return decoded && shape.omits(value) ? MissingNode.getInstance() : value;
    }

    private void map(Shape shape, JsonNode before, JsonNode after) {
        for (Map.Entry<String, JsonNode> each : before.properties()) {
            field(shape, each.getKey(), each.getValue(), after.path(each.getKey()));
        }
        for (Map.Entry<String, JsonNode> each : after.properties()) {
            if (!before.has(each.getKey())) {
                field(shape, each.getKey(), MissingNode.getInstance(), each.getValue());
            }
        }
    }

    private void field(Shape parent, String name, JsonNode before, JsonNode after) {
        // An update leaves most of an object alone, and equality is much cheaper to find than
        // differences. Only types bound the depth, and so how often a subtree is compared.
        if (parent instanceof Untyped || !before.equals(after)) {
            Shape shape = parent.child(name);
            path.add("f:" + name);
            node(shape, before, present(shape, after));
            path.removeLast();
        }
    }

    private void list(Shape shape, JsonNode before, JsonNode after) {
        Map<String, List<JsonNode>> left = PathElements.index(shape, before);
        Map<String, List<JsonNode>> right = PathElements.index(shape, after);
        Set<String> all = new HashSet<>(left.keySet());
        all.addAll(right.keySet());
        for (String element : all) {
            path.add(element);
            items(
                    shape.item(),
                    left.getOrDefault(element, List.of()),
                    right.getOrDefault(element, List.of()));
            path.removeLast();
        }
    }

    /** Compares the items that have one name. Several of them count as a single field. */
    private void items(Shape shape, List<JsonNode> before, List<JsonNode> after) {
        if (before.size() == 1 || after.size() == 1) {
            node(shape, only(before), only(after));
        }
        if ((before.size() > 1 || after.size() > 1) && !before.equals(after)) {
            (after.size() > 1 ? written : removed).insert(path);
        }
    }

    private static JsonNode only(List<JsonNode> items) {
        return items.size() == 1 ? items.getFirst() : MissingNode.getInstance();
    }
}
