package io.jarnetes.apiserver.server.customresources.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Visits the objects and lists in a value that its schema declares, outer ones first. */
@FunctionalInterface
interface SchemaWalk {

    /** Returns whether to go on inside the container. */
    boolean visit(JsonNode container, StructuralSchema schema, String path);

    static void over(
            JsonNode value, @Nullable StructuralSchema schema, String path, SchemaWalk walk) {
        if (schema == null || !value.isContainer() || !walk.visit(value, schema, path)) {
            return;
        }
        for (Map.Entry<String, JsonNode> each : value.properties()) {
            if (each.getValue().isContainer()) {
                String name = each.getKey();
                over(
                        each.getValue(),
                        schema.field(name),
                        SchemaErrors.member(path, name, schema),
                        walk);
            }
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            over(value.get(i), schema.items(), path + "[" + i + "]", walk);
        }
    }
}
