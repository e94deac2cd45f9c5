package io.jarnetes.apiserver.server.customresources.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes fields that a schema doesn't declare, and reports their paths. */
public final class Pruning {

    private static final Set<String> META_FIELDS = Set.of("apiVersion", "kind", "metadata");

    private final List<String> unknown = new ArrayList<>();

    /** Whether the metadata of embedded objects is pruned, too. */
    private final boolean metadata;

    private Pruning(boolean metadata) {
        this.metadata = metadata;
    }

    /**
     * Prunes a whole object in place and returns the paths of the removed fields, such as {@code
     * spec.a[0].b}.
     */
    public static List<String> prune(ObjectNode object, StructuralSchema schema) {
        Pruning pruning = new Pruning(true);
        pruning.object(object, schema, "", true);
        pruning.unknown.sort(null);
        return pruning.unknown;
    }

    /** Whether pruning would leave a value unchanged. */
    static boolean keepsAll(JsonNode value, StructuralSchema schema) {
        Pruning pruning = new Pruning(false);
        pruning.value(value.deepCopy(), schema, "");
        return pruning.unknown.isEmpty();
    }

    private void value(JsonNode value, @Nullable StructuralSchema schema, String path) {
        if (value instanceof ObjectNode object) {
            boolean embedded = schema != null && schema.embedded();
            object(object, schema, path, embedded);
            if (embedded && metadata && object.get("metadata") instanceof ObjectNode own) {
                List<String> gone = new ArrayList<>(own.propertyNames());
                gone.removeIf(EmbeddedObject.METADATA_FIELDS::contains);
                remove(own, gone, path + ".metadata");
            }
        } else if (value instanceof ArrayNode list) {
            int index = 0;
            for (JsonNode item : list) {
                value(item, schema == null ? null : schema.items(), path + "[" + index++ + "]");
            }
        }
    }

    /**
     * Prunes an object. With {@code x-kubernetes-preserve-unknown-fields}, unknown fields are kept
     * as they are, and only declared ones are pruned inside.
     *
     * @param whole whether it has a kind and metadata of its own
     */
    private void object(
            ObjectNode object, @Nullable StructuralSchema schema, String path, boolean whole) {
        List<String> gone = new ArrayList<>();
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            String name = each.getKey();
            if (whole && META_FIELDS.contains(name)) {
                continue;
            }
            StructuralSchema field = schema == null ? null : schema.field(name);
            if (field != null) {
                value(each.getValue(), field, path.isEmpty() ? name : path + "." + name);
            } else if (schema == null || !schema.preserves()) {
                gone.add(name);
            }
        }
        remove(object, gone, path);
    }

    private void remove(ObjectNode object, List<String> gone, String path) {
        for (String name : gone) {
            unknown.add(path.isEmpty() ? name : path + "." + name);
            object.remove(name);
        }
    }
}
