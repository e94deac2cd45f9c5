package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes the fields that a schema doesn't declare, and the nulls that it doesn't allow. */
public final class Pruning {

    private final List<String> unknown = new ArrayList<>();
    private final boolean stored;
    private long characters;

    private Pruning(boolean stored) {
        this.stored = stored;
    }

    /**
     * Prunes a whole object in place and returns the paths of the unknown fields, such as {@code
     * spec.a[0].b}.
     */
    public static List<String> prune(ObjectNode object, StructuralSchema schema) {
        Pruning pruning = new Pruning(false);
        pruning.value(object, schema, "", false);
        pruning.unknown.sort(null);
        return pruning.unknown;
    }

    /**
     * Prunes an object that comes from etcd. Objects below {@code additionalProperties: true} keep
     * their fields here: writes prune them, but what is stored already is served whole.
     */
    public static void pruneStored(ObjectNode object, StructuralSchema schema) {
        new Pruning(true).value(object, schema, "", false);
    }

    /** Prunes only what {@link #pruneStored} will keep. */
    public static void pruneUntypedEntries(ObjectNode object, StructuralSchema schema) {
        SchemaWalk.over(
                object,
                schema,
                "",
                (map, own, path) -> {
                    for (String name : map.propertyNames()) {
                        if (own.allowsOthers() != null
                                && own.field(name) == null
                                && !own.isTypeOrMetadata(name)) {
                            new Pruning(false).value(map.path(name), null, path, false);
                        }
                    }
                    return true;
                });
    }

    /** Whether a value has no unknown fields. */
    static boolean keepsAll(JsonNode value, StructuralSchema schema) {
        Pruning pruning = new Pruning(false);
        pruning.value(value.deepCopy(), schema, "", false);
        return pruning.unknown.isEmpty();
    }

    /**
     * @param inherited whether the value is in a list that preserves unknown fields; that setting
     *     reaches through nested lists to the first objects
     */
    private void value(
            JsonNode value, @Nullable StructuralSchema schema, String path, boolean inherited) {
        boolean preserves = inherited || (schema != null && schema.preserves());
        if (value instanceof ObjectNode object) {
            object.properties().removeIf(field -> !stays(field, schema, path, preserves));
        } else if (value instanceof ArrayNode list) {
            StructuralSchema items = schema == null ? null : schema.items();
            for (int i = 0; i < list.size(); i++) {
                value(list.get(i), items, path + "[" + i + "]", preserves);
            }
        }
    }

    /** Prunes inside a field, and tells whether the field itself is kept. */
    private boolean stays(
            Map.Entry<String, JsonNode> field,
            @Nullable StructuralSchema parent,
            String path,
            boolean preserves) {
        String name = field.getKey();
        JsonNode value = field.getValue();
        StructuralSchema schema = parent == null ? null : parent.field(name);
        if (schema != null && value.isNull()) {
            return schema.nullable() || schema.defaultValue() != null;
        }
        if (parent != null && parent.isTypeOrMetadata(name)) {
            return true;
        }
        if (schema != null || (parent != null && parent.allowsOthers() != null)) {
            if (value.isContainer()) {
                String below = SchemaErrors.child(path, SchemaErrors.key(name));
                value(value, schema, below, stored && schema == null);
            }
            return true;
        }
        if (!preserves && characters <= FieldErrors.MAX_CHARACTERS) {
            unknown.add(SchemaErrors.child(path, name));
            characters += unknown.getLast().length();
        }
        return preserves;
    }
}
