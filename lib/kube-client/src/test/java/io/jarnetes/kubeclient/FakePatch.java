package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies merge patches (RFC 7386), and those parts of strategic merge patches that controllers
 * send: lists merged by a key, {@code $patch: delete} in them, and {@code
 * $deleteFromPrimitiveList}.
 */
final class FakePatch {

    private static final String DELETE_FROM = "$deleteFromPrimitiveList/";
    private static final Map<String, String> MERGE_KEYS =
            Map.of("conditions", "type", "ownerReferences", "uid");

    private FakePatch() {}

    static void apply(ObjectNode tree, JsonNode patch, boolean strategic) {
        for (Map.Entry<String, JsonNode> entry : patch.properties()) {
            String field = entry.getKey();
            JsonNode value = entry.getValue();
            if (strategic && field.startsWith(DELETE_FROM)) {
                withdraw(tree, field.substring(DELETE_FROM.length()), Trees.texts(value));
            } else if (value.isNull()) {
                tree.remove(field);
            } else if (value instanceof ObjectNode object) {
                if (!tree.path(field).isObject()) {
                    tree.set(field, Trees.object());
                }
                apply((ObjectNode) tree.path(field), object, strategic);
            } else if (strategic && MERGE_KEYS.containsKey(field)) {
                merge(tree.withArrayProperty(field), value, MERGE_KEYS.get(field));
            } else if (strategic && field.equals("finalizers")) {
                unite(tree.withArrayProperty(field), Trees.texts(value));
            } else {
                tree.set(field, value.deepCopy());
            }
        }
    }

    private static void withdraw(ObjectNode tree, String field, List<String> values) {
        List<String> left = new ArrayList<>(Trees.texts(tree, field));
        left.removeAll(values);
        tree.set(field, Json.tree(left));
    }

    private static void unite(ArrayNode list, List<String> values) {
        values.stream().filter(value -> !Trees.texts(list).contains(value)).forEach(list::add);
    }

    private static void merge(ArrayNode list, JsonNode patch, String key) {
        for (JsonNode item : patch) {
            int at = 0;
            while (at < list.size()
                    && !Trees.text(list.path(at), key).equals(Trees.text(item, key))) {
                at++;
            }
            if (Trees.text(item, "$patch").equals("delete")) {
                if (at < list.size()) {
                    list.remove(at);
                }
            } else if (at < list.size()) {
                apply((ObjectNode) list.path(at), item, true);
            } else {
                list.add(item.deepCopy());
            }
        }
    }
}
