package io.jarnetes.apiserver.server.registry.managedfields;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes the fields that a manager applied before, and that nobody owns any more. */
final class Abandoned {

    private static final String FAILED = "failed to prune fields: ";
    private static final String MERGED_FAILED =
            FAILED + "failed to convert merged object to last applied version: ";
    private static final String PRUNED_FAILED =
            FAILED
                    + "failed add back dangling items: failed to convert pruned object to last applied version: ";

    private Abandoned() {}

    /**
     * Takes all of the last configuration out of a copy, and lets the owners of each version put
     * theirs back. What is still missing then, and was in that configuration, is abandoned. Fields
     * that nobody ever owned, such as defaults, go only with their container.
     *
     * @param last the manager's entry before this apply
     * @param owners all entries, with the manager's new one instead of the last
     */
    static ObjectNode remove(
            Target target, ObjectNode merged, ManagedEntry last, List<ManagedEntry> owners) {
        String version = last.apiVersion();
        FieldSet stillOwned = new FieldSet();
        Map<String, FieldSet> owned = new LinkedHashMap<>(Map.of(version, stillOwned));
        owners.forEach(each ->
                owned.computeIfAbsent(each.apiVersion(), _ -> new FieldSet())
                        .addAll(each.fields()));
        ObjectNode whole = target.in(version, merged, MERGED_FAILED);
        // The object must fit each owner's version even if nothing is removed.
        Map<String, ObjectNode> versions = new HashMap<>();
        for (String each : owned.keySet()) {
            versions.put(
                    each, each.equals(version) ? whole : forOwner(target, each, merged, "merged"));
        }
        if (last.fields().minus(stillOwned).isEmpty()) {
            return merged;
        }
        Shape shape = target.shape(version);
        FieldSet candidates = target.restrict(last.fields().withStructs(shape));
        ObjectNode rest = without(shape, whole, candidates);
        for (Map.Entry<String, FieldSet> each : owned.entrySet()) {
            Shape theirs = target.shape(each.getKey());
            ObjectNode all = Objects.requireNonNull(versions.get(each.getKey()));
            FieldSet missing =
                    missing(theirs, all, forOwner(target, each.getKey(), rest, "pruned"));
            rest = without(theirs, all, missing.minus(each.getValue().withStructs(theirs)));
        }
        rest = target.in(version, rest, PRUNED_FAILED);
        FieldSet abandoned = missing(shape, whole, rest).and(candidates);
        return target.in(target.version(), without(shape, whole, abandoned), FAILED);
    }

    private static ObjectNode forOwner(
            Target target, String version, ObjectNode object, String state) {
        String step = "failed to convert " + state + " object at version " + version + ": ";
        return target.in(version, object, FAILED + "failed add back owned items: " + step);
    }

    private static FieldSet missing(Shape shape, ObjectNode whole, ObjectNode part) {
        return AppliedSet.of(shape, whole)
                .withStructs(shape)
                .minus(AppliedSet.of(shape, part).withStructs(shape));
    }

    private static ObjectNode without(Shape shape, ObjectNode object, FieldSet fields) {
        ObjectNode copy = object.deepCopy();
        rest(shape, copy, fields);
        return copy;
    }

    /**
     * Removes the node's parts that are in the set. A map or list that has none left becomes null,
     * so that an optional struct such as {@code rollingUpdate} goes with its last field.
     */
    private static JsonNode rest(Shape shape, JsonNode node, FieldSet fields) {
        if (shape.kind(node) == Shape.Kind.LEAF) {
            return node;
        }
        if (node instanceof ObjectNode map) {
            fields.children()
                    .forEach((element, below) -> {
                        String name = element.substring(2);
                        if (!element.startsWith("f:") || !map.has(name)) {
                            return;
                        }
                        if (below.member()) {
                            map.remove(name);
                        } else if (!below.isEmpty()) {
                            map.set(name, rest(shape.child(name), map.get(name), below));
                        }
                    });
        } else if (node instanceof ArrayNode list) {
            List<JsonNode> items = List.copyOf(list.values());
            list.removeAll();
            for (JsonNode item : items) {
                FieldSet below = fields.child(PathElements.of(shape, item));
                if (below == null || below.isEmpty()) {
                    list.add(item);
                } else if (!below.member()) {
                    list.add(rest(shape.item(), item, below));
                }
            }
        }
        return node.isEmpty() ? NullNode.getInstance() : node;
    }
}
