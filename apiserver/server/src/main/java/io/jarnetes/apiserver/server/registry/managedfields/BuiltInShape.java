package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.ListType;
import io.jarnetes.apiserver.schema.FieldSchema.MapType;
import io.jarnetes.apiserver.schema.FieldSchema.Presence;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/**
 * A node of a built-in kind.
 *
 * @param field declares the node, or the list or map that holds it
 * @param layer what this node is: the field's list or map, or a single value
 * @param struct the type of a single value that has fields; otherwise null
 */
record BuiltInShape(
        Schema schema, FieldSchema field, FieldSchema.Shape layer, @Nullable TypeSchema struct)
        implements Shape {

    private static final FieldSchema ROOT =
            FieldSchema.custom("", FieldSchema.Shape.SINGLE, ScalarType.OBJECT, "");

    static Shape root(Schema schema, TypeSchema type) {
        return new BuiltInShape(schema, ROOT, ROOT.shape(), type);
    }

    private Shape of(FieldSchema own, FieldSchema.Shape ownLayer) {
        if (ownLayer != FieldSchema.Shape.SINGLE || scalar(own.type()) != Scalar.NONE) {
            return new BuiltInShape(schema, own, ownLayer, null);
        }
        TypeSchema type =
                own.type() == ScalarType.OBJECT ? schema.type(own.ref()).orElse(null) : null;
        return type == null ? Untyped.ATOMIC : new BuiltInShape(schema, own, ownLayer, type);
    }

    @Override
    public Scalar scalar() {
        return layer == FieldSchema.Shape.SINGLE ? scalar(field.type()) : Scalar.NONE;
    }

    private static Scalar scalar(ScalarType type) {
        return switch (type) {
            case STRING, BYTES -> Scalar.STRING;
            case BOOLEAN -> Scalar.BOOLEAN;
            case INT32, INT64, DOUBLE -> Scalar.NUMBER;
            case QUANTITY, TIME, MICRO_TIME, DURATION, INT_OR_STRING -> Scalar.ANY;
            case RAW_OBJECT, ANY, OBJECT -> Scalar.NONE;
        };
    }

    @Override
    public Form map() {
        return switch (layer) {
            case LIST -> Form.NONE;
            case MAP, MAP_OF_LISTS -> Form.of(field.mapType() == MapType.ATOMIC);
            case SINGLE -> struct == null ? Form.NONE : Form.of(isAtomic(struct));
        };
    }

    /** A field's own map type wins over that of its struct. */
    private boolean isAtomic(TypeSchema type) {
        MapType own = field.shape() == layer ? field.mapType() : MapType.NONE;
        return own == MapType.NONE ? type.atomic() : own == MapType.ATOMIC;
    }

    @Override
    public boolean omits(JsonNode value) {
        boolean empty =
                layer == FieldSchema.Shape.SINGLE
                        ? field.type() == ScalarType.BYTES && Trees.unset(value)
                        : value.isEmpty();
        return empty && layer == field.shape() && field.presence() != Presence.ALWAYS;
    }

    @Override
    public Form list() {
        boolean separable = field.listType() == ListType.SET || field.listType() == ListType.MAP;
        return layer == FieldSchema.Shape.LIST ? Form.of(!separable) : Form.NONE;
    }

    @Override
    public @Nullable Shape declared(String name) {
        FieldSchema own = struct == null ? null : struct.field(name);
        return own == null ? null : of(own, own.shape());
    }

    @Override
    public @Nullable Shape others() {
        return switch (layer) {
            case MAP -> item();
            case MAP_OF_LISTS -> of(field, FieldSchema.Shape.LIST);
            // OpenAPI can't tell a struct without fields from an object that allows any.
            case SINGLE -> struct != null && struct.fields().isEmpty() ? Untyped.SEPARABLE : null;
            case LIST -> null;
        };
    }

    @Override
    public Shape item() {
        return of(field, FieldSchema.Shape.SINGLE);
    }

    @Override
    public List<String> keys() {
        return field.listType() == ListType.MAP ? field.mapKeys() : List.of();
    }

    /** A port's protocol is TCP; other keys have their type's zero value if Go always writes it. */
    @Override
    public @Nullable JsonNode defaultValue() {
        if (field.defaultValue() != null) {
            return JsonMapper.shared().readTree(field.defaultValue());
        }
        if (field.presence() != Presence.ALWAYS) {
            return null;
        }
        return switch (field.type()) {
            case STRING -> StringNode.valueOf("");
            case INT32, INT64 -> LongNode.valueOf(0);
            default -> null;
        };
    }
}
