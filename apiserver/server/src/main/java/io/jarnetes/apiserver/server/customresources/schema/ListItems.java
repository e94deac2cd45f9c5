package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema.ListType;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds items that occur twice in lists of type set and map. */
public final class ListItems {

    private ListItems() {}

    public static void validate(
            JsonNode value, StructuralSchema schema, String path, FieldErrors errors) {
        SchemaWalk.over(
                value,
                schema,
                path,
                (container, own, at) -> {
                    if (container.isArray() && own.listType() != ListType.ATOMIC) {
                        list(container, own, at, errors);
                    }
                    return true;
                });
    }

    private static void list(
            JsonNode list, StructuralSchema schema, String path, FieldErrors errors) {
        boolean keyed = schema.listType() == ListType.MAP;
        for (int i = 0; keyed && i < list.size(); i++) {
            if (!list.get(i).isObject() && !list.get(i).isNull()) {
                errors.invalid(
                        path + "[" + i + "]",
                        list.get(i),
                        "must be an object for an array of list-type map");
                return;
            }
        }
        // By their text, because hash collisions of strings cost little.
        Map<String, Integer> counts = new HashMap<>();
        for (int i = 0; i < list.size(); i++) {
            JsonNode identity = GoJson.sorted(keyed ? keys(list.get(i), schema) : list.get(i));
            if (counts.merge(identity.toString(), 1, Integer::sum) == 2) {
                errors.duplicate(path + "[" + i + "]", identity);
            }
        }
    }

    /** Those of the list's keys that an item has, with their values. */
    static ObjectNode keys(JsonNode item, StructuralSchema list) {
        ObjectNode keys = Trees.object();
        for (String key : list.listKeys()) {
            if (item.has(key)) {
                keys.set(key, item.get(key));
            }
        }
        return keys;
    }
}
