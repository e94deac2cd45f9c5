package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates between the managedFields of a workload and those of its Scale, which isn't stored and
 * so has none itself. A forced apply to a custom resource's {@code /scale} works too, where
 * upstream answers 500.
 */
final class ScaleOwners {

    private static final String FIELDS = "fieldsV1";
    private static final List<String> IN_SCALE = List.of("spec", "replicas");

    private ScaleOwners() {}

    /** Gives the Scale those managers of the workload that own its replicas. */
    static void show(ObjectNode parent, List<String> replicas, ObjectNode scale) {
        ArrayNode owners = JsonNodeFactory.instance.arrayNode();
        for (JsonNode entry : Meta.of(parent).path("managedFields")) {
            if (owns(entry, replicas)) {
                owners.add(
                        owner((ObjectNode) entry, IN_SCALE, scale.path("apiVersion").asString("")));
            }
        }
        if (!owners.isEmpty()) {
            Meta.of(scale).set("managedFields", owners);
        }
    }

    /**
     * Updates the workload's managedFields after a change of its Scale: managers that lost the
     * replicas there lose them here, and new ones get them.
     */
    static void settle(ObjectNode parent, List<String> replicas, ObjectNode scale) {
        Map<List<String>, ObjectNode> now = new HashMap<>();
        for (JsonNode entry : Meta.of(scale).path("managedFields")) {
            if (owns(entry, IN_SCALE)) {
                now.put(identity(entry), (ObjectNode) entry);
            }
        }
        ArrayNode owners = JsonNodeFactory.instance.arrayNode();
        for (JsonNode entry : Meta.of(parent).path("managedFields")) {
            boolean owned = owns(entry, replicas);
            if (!owned || now.remove(identity(entry)) != null) {
                owners.add(entry);
            } else if (!emptiedBy(entry.path(FIELDS), replicas)) {
                owners.add(entry);
            }
        }
        String version = parent.path("apiVersion").asString("");
        int applied = 0;
        while (applied < owners.size() && isApply(owners.get(applied))) {
            applied++;
        }
        for (ObjectNode entry : now.values()) {
            // Entries of applies come before those of updates.
            owners.insert(
                    isApply(entry) ? applied : owners.size(), owner(entry, replicas, version));
        }
        Meta.of(parent).set("managedFields", owners);
    }

    private static boolean owns(JsonNode entry, List<String> path) {
        return Trees.present(
                entry.path(FIELDS), path.stream().map(name -> "f:" + name).toArray(String[]::new));
    }

    /** Removes a path that the fields have, and returns whether nothing is left of them. */
    private static boolean emptiedBy(JsonNode fields, List<String> path) {
        String first = "f:" + path.getFirst();
        if (path.size() == 1 || emptiedBy(fields.path(first), path.subList(1, path.size()))) {
            ((ObjectNode) fields).remove(first);
        }
        return fields.isEmpty();
    }

    private static boolean isApply(JsonNode entry) {
        return entry.path("operation").asString("").equals("Apply");
    }

    private static ObjectNode owner(ObjectNode entry, List<String> path, String apiVersion) {
        ObjectNode copy = entry.deepCopy();
        copy.put("apiVersion", apiVersion);
        ObjectNode fields = copy.putObject(FIELDS);
        for (String name : path) {
            fields = fields.putObject("f:" + name);
        }
        return copy;
    }

    private static List<String> identity(JsonNode entry) {
        return List.of(
                entry.path("manager").asString(""),
                entry.path("operation").asString(""),
                entry.path("subresource").asString(""));
    }
}
