package io.jarnetes.apiserver.json.tree;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Presence;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upstream's semantic equality, which decides whether a field has changed. Null equals an absent
 * value, and quantities count by their amounts. The schema says what else equals an absent value:
 * zero, an empty list and an empty map do, unless the field is a pointer in Go. For example, {@code
 * selector} is a pointer, so {@code selector: {}} differs from an absent one.
 */
public final class Semantic {

    private static final JsonNode ABSENT = MissingNode.getInstance();

    private Semantic() {}

    /** Compares whole objects of one kind. Custom resources must be exactly equal. */
    public static boolean equal(ObjectNode one, ObjectNode other) {
        TypeSchema type = Schema.builtIn().type(GroupVersionKind.of(one)).orElse(null);
        return type == null ? Trees.same(one, other) : structs(type, one, other);
    }

    /**
     * Compares two optional structs, or two lists of structs.
     *
     * @param type the definition's name, which needs no {@code io.k8s.api.}, such as {@code
     *     core.v1.PodSpec}
     */
    public static boolean equal(String type, JsonNode one, JsonNode other) {
        Shape shape = one.isArray() || other.isArray() ? Shape.LIST : Shape.SINGLE;
        return values(
                FieldSchema.custom("", shape, ScalarType.OBJECT, definition(type)), one, other);
    }

    /** Compares one field of two structs of that type. */
    public static boolean equalIn(String type, String field, JsonNode one, JsonNode other) {
        return named(Schema.builtIn().require(definition(type)), field, one, other);
    }

    /** Compares one field of two objects of a built-in kind. */
    public static boolean equalIn(String field, JsonNode one, JsonNode other) {
        return named(
                Schema.builtIn().type(GroupVersionKind.of(one)).orElseThrow(), field, one, other);
    }

    private static String definition(String type) {
        return type.startsWith("io.k8s.") ? type : "io.k8s.api." + type;
    }

    private static boolean named(TypeSchema type, String name, JsonNode one, JsonNode other) {
        FieldSchema field = Objects.requireNonNull(type.field(name), name);
        return values(field, one.path(name), other.path(name));
    }

    /** Compares values that have no struct in them: scalars, and lists and maps of these. */
    public static boolean equalScalars(JsonNode one, JsonNode other) {
        return (isNothing(one) && isNothing(other)) || Trees.same(one, other);
    }

    private static boolean isNothing(JsonNode value) {
        return isAbsent(value) || (value.isContainer() && value.isEmpty());
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    private static boolean structs(TypeSchema type, JsonNode one, JsonNode other) {
        // Plain loops, because streams need several times as much stack for deep objects.
        for (String name : one.propertyNames()) {
            if (!field(type, name, one, other)) {
                return false;
            }
        }
        for (String name : other.propertyNames()) {
            if (!one.has(name) && !field(type, name, one, other)) {
                return false;
            }
        }
        return true;
    }

    /** An object that a newer server has stored can have unknown fields, which updates drop. */
    private static boolean field(TypeSchema type, String name, JsonNode one, JsonNode other) {
        FieldSchema field = type.field(name);
        return field == null || values(field, one.path(name), other.path(name));
    }

    private static boolean values(FieldSchema field, JsonNode one, JsonNode other) {
        if (field.shape() == Shape.SINGLE) {
            return isAbsent(one) == isAbsent(other)
                    ? isAbsent(one) || items(field, one, other)
                    : isZero(field, isAbsent(one) ? other : one);
        }
        if (one.size() != other.size()
                || (field.presence() == Presence.POINTER && isAbsent(one) != isAbsent(other))) {
            return false;
        }
        for (int i = 0; one.isArray() && i < one.size(); i++) {
            if (!items(field, one.path(i), other.path(i))) {
                return false;
            }
        }
        for (Map.Entry<String, JsonNode> each : one.properties()) {
            JsonNode value = other.get(each.getKey());
            if (value == null || !items(field, each.getValue(), value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isZero(FieldSchema field, JsonNode value) {
        if (field.presence() == Presence.POINTER || field.presence() == Presence.NULLABLE) {
            return false;
        }
        return field.type() == ScalarType.OBJECT
                ? items(field, value, ABSENT)
                : Trees.unset(value)
                        || (field.type() == ScalarType.QUANTITY && value.asString().equals("0"));
    }

    private static boolean items(FieldSchema field, JsonNode one, JsonNode other) {
        return switch (field.type()) {
            case OBJECT -> structs(Schema.builtIn().require(field.ref()), one, other);
            case QUANTITY ->
                    one.equals(other)
                            || Quantity.parse(one.asString())
                                            .compareTo(Quantity.parse(other.asString()))
                                    == 0;
            case RAW_OBJECT -> Trees.same(one, other);
            // In a CRD, such a field with a type holds a schema, or else something simpler.
            case ANY ->
                    !field.ref().isEmpty() && one.isObject() && other.isObject()
                            ? structs(Schema.builtIn().require(field.ref()), one, other)
                            : Trees.same(one, other);
            default -> equalScalars(one, other);
        };
    }
}
