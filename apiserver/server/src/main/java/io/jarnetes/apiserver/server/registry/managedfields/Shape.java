package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** How server-side apply sees a node: which values it takes, and which parts have own managers. */
public interface Shape {

    /** The scalars that a node takes. */
    enum Scalar {
        NONE,
        STRING,
        NUMBER,
        BOOLEAN,
        ANY
    }

    /** Whether a node takes maps, or lists, and whether they are replaced as a whole. */
    enum Form {
        NONE,
        ATOMIC,
        SEPARABLE;

        public static Form of(boolean atomic) {
            return atomic ? ATOMIC : SEPARABLE;
        }
    }

    /** The three ways to treat a value. */
    enum Kind {
        LEAF,
        MAP,
        LIST
    }

    Scalar scalar();

    Form map();

    Form list();

    /** The shape of a field that the schema names; null for other fields. */
    @Nullable Shape declared(String name);

    /** The shape of all fields that the schema doesn't name; null if it allows none. */
    @Nullable Shape others();

    Shape item();

    /** The fields that identify the items of a separable list; empty for a set. */
    List<String> keys();

    /** What identifies an item that leaves this key out; null for nothing. */
    @Nullable JsonNode defaultValue();

    /** Whether Go leaves this value of a field out when it writes the object. */
    default boolean omits(JsonNode value) {
        return false;
    }

    /** The shape of any field. */
    default Shape child(String name) {
        Shape shape = declared(name);
        shape = shape == null ? others() : shape;
        return shape == null ? Untyped.SEPARABLE : shape;
    }

    /** Null counts as an empty map or list where the node takes one. */
    default Kind kind(JsonNode value) {
        if ((value.isObject() || value.isNull()) && map() == Form.SEPARABLE) {
            return Kind.MAP;
        }
        return (value.isArray() || value.isNull()) && list() == Form.SEPARABLE
                ? Kind.LIST
                : Kind.LEAF;
    }

    /** The shape of a whole object of a built-in kind. */
    static Shape ofBuiltIn(Schema schema, TypeSchema type) {
        return BuiltInShape.root(schema, type);
    }
}
