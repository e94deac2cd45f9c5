package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema.ListType;
import io.jarnetes.apiserver.server.registry.managedfields.Shape;
import io.jarnetes.apiserver.server.registry.managedfields.Untyped;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A node of a custom resource, as server-side apply sees it.
 *
 * @param preserves whether a node above preserves unknown fields. Unlike pruning, apply then
 *     accepts them at every depth.
 * @param head the shape of a built-in kind, which knows apiVersion, kind and metadata
 */
public record CustomShape(StructuralSchema schema, boolean preserves, Shape head) implements Shape {

    @Override
    public Scalar scalar() {
        return switch (schema.type()) {
            case "object", "array" -> Scalar.NONE;
            case "integer", "number" -> Scalar.NUMBER;
            case "boolean" -> Scalar.BOOLEAN;
            case "string" ->
                    List.of("", "byte").contains(schema.rules().format())
                            ? Scalar.STRING
                            : Scalar.ANY;
            default -> Scalar.ANY;
        };
    }

    @Override
    public Form map() {
        return allows("object") ? Form.of(schema.atomicMap()) : Form.NONE;
    }

    @Override
    public Form list() {
        return allows("array") ? Form.of(schema.listType() == ListType.ATOMIC) : Form.NONE;
    }

    private boolean allows(String type) {
        return schema.type().isEmpty() || schema.type().equals(type);
    }

    @Override
    public @Nullable Shape declared(String name) {
        if (schema.isTypeOrMetadata(name)) {
            return head.declared(name);
        }
        StructuralSchema field = schema.properties().get(name);
        return field == null ? null : below(field);
    }

    @Override
    public @Nullable Shape others() {
        if (schema.additional() != null) {
            return below(schema.additional());
        }
        boolean bare = schema.properties().isEmpty() && !schema.resource();
        boolean open =
                schema.allowsOthers() == null
                        ? preserves || schema.preserves() || bare
                        : schema.allowsOthers();
        return open ? Untyped.SEPARABLE : null;
    }

    @Override
    public Shape item() {
        return schema.items() == null ? Untyped.ATOMIC : below(schema.items());
    }

    private Shape below(StructuralSchema child) {
        return new CustomShape(child, preserves || schema.preserves(), head);
    }

    @Override
    public List<String> keys() {
        return schema.listKeys();
    }

    @Override
    public @Nullable JsonNode defaultValue() {
        return schema.defaultValue();
    }
}
