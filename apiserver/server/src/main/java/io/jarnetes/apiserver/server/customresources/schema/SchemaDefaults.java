package io.jarnetes.apiserver.server.customresources.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Fills in a schema's defaults. A null counts as missing where the schema doesn't allow null. */
public final class SchemaDefaults {

    private SchemaDefaults() {}

    public static void apply(JsonNode value, @Nullable StructuralSchema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            fields(object, schema);
        } else if (value instanceof ArrayNode list) {
            StructuralSchema items = schema.items();
            for (int i = 0; i < list.size(); i++) {
                if (items != null
                        && isMissing(list.get(i), items)
                        && items.defaultValue() != null) {
                    list.set(i, items.defaultValue().deepCopy());
                }
                apply(list.get(i), items);
            }
        }
    }

    private static void fields(ObjectNode object, StructuralSchema schema) {

        for (Map.Entry<String, StructuralSchema> each : schema.properties().entrySet()) {
            JsonNode defaultValue = each.getValue().defaultValue();
            JsonNode present = object.get(each.getKey());
            if (defaultValue != null && (present == null || isMissing(present, each.getValue()))) {
                object.set(each.getKey(), defaultValue.deepCopy());
            }
        }
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            StructuralSchema field = schema.field(each.getKey());
            if (field != null
                    && isMissing(each.getValue(), field)
                    && field.defaultValue() != null) {
                each.setValue(field.defaultValue().deepCopy());
            }
            apply(each.getValue(), field);
        }
    }

    private static boolean isMissing(JsonNode value, StructuralSchema schema) {
        return value.isNull() && !schema.nullable();
    }
}
