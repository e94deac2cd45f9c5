package io.jarnetes.apiserver.cel.types;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The type of a variable, field or element.
 *
 * @param name of objects; empty for those that are named by their path
 * @param fields of objects, by the name that expressions use
 * @param element of lists, and the values of maps; null for other kinds
 * @param maxElements the highest number of characters, bytes, elements or entries; 0 for types
 *     without a size
 * @param minSize the smallest number of bytes that a value takes in JSON
 * @param identity how lists are compared
 * @param keys of a list with identity {@link Identity#KEYS}
 */
public record DeclaredType(
        Kind kind,
        String name,
        Map<String, Field> fields,
        @Nullable DeclaredType element,
        long maxElements,
        long minSize,
        Identity identity,
        List<String> keys) {

    /** What the language calls a type. */
    public enum Kind {
        DYN,
        BOOL,
        BYTES,
        DOUBLE,
        DURATION,
        INT,
        STRING,
        TIMESTAMP,
        LIST,
        MAP,
        OBJECT,
        /** A type of a library; {@link DeclaredType#name} tells which. */
        OPAQUE
    }

    /** When two lists are equal: if they have the same items in the same order, or in any order. */
    public enum Identity {
        ORDER,
        SET,
        KEYS
    }

    /**
     * A field of an object.
     *
     * @param jsonName the name in the object itself
     */
    public record Field(String jsonName, DeclaredType type) {}

    /** The size of the largest request: 3 MiB. */
    public static final long MAX_REQUEST_BYTES = 3 * 1024 * 1024;

    private static final long MIN_NUMBER_BYTES = 1;
    private static final long MIN_BOOL_BYTES = 4;
    private static final long EMPTY_BYTES = 2;

    public static final DeclaredType DYN = simple(Kind.DYN, 0, 1);
    public static final DeclaredType BOOL = simple(Kind.BOOL, 0, MIN_BOOL_BYTES);
    public static final DeclaredType INT = simple(Kind.INT, 0, MIN_NUMBER_BYTES);
    public static final DeclaredType DOUBLE = simple(Kind.DOUBLE, 0, MIN_NUMBER_BYTES);
    public static final DeclaredType STRING = simple(Kind.STRING, 0, EMPTY_BYTES);
    public static final DeclaredType TIMESTAMP = simple(Kind.TIMESTAMP, 0, 12);

    /** The only value of a map whose size upstream also knows when it is selected with a dot. */
    public static final DeclaredType DEVICE_ATTRIBUTE = simple(Kind.DYN, 64, 1);

    /** A type without parts. */
    public static DeclaredType simple(Kind kind, long maxElements, long minSize) {
        return new DeclaredType(
                kind, "", Map.of(), null, maxElements, minSize, Identity.ORDER, List.of());
    }

    /** A type of a library, such as {@code kubernetes.authorization.Authorizer}. */
    public static DeclaredType opaque(String name) {
        return new DeclaredType(Kind.OPAQUE, name, Map.of(), null, 0, 1, Identity.ORDER, List.of());
    }

    public static DeclaredType list(DeclaredType element) {
        return list(element, 0, Identity.ORDER, List.of());
    }

    public static DeclaredType list(
            DeclaredType element, long maxItems, Identity identity, List<String> keys) {
        return new DeclaredType(
                Kind.LIST, "", Map.of(), element, maxItems, EMPTY_BYTES, identity, keys);
    }

    /** A map with strings as keys. */
    public static DeclaredType map(DeclaredType values, long maxProperties) {
        return new DeclaredType(
                Kind.MAP,
                "",
                Map.of(),
                values,
                maxProperties,
                EMPTY_BYTES,
                Identity.ORDER,
                List.of());
    }

    /**
     * An object.
     *
     * @param fields by the name that expressions use; the map may compute them when they are read
     */
    public static DeclaredType object(String name, Map<String, Field> fields, long minSize) {
        return new DeclaredType(
                Kind.OBJECT, name, fields, null, 0, minSize, Identity.ORDER, List.of());
    }

    /** An object whose fields have names that expressions can use as they are. */
    public static DeclaredType object(String name, Map<String, DeclaredType> fields) {
        Map<String, Field> named = new LinkedHashMap<>();
        fields.forEach((field, type) -> named.put(field, new Field(field, type)));
        return object(name, named, EMPTY_BYTES);
    }

    /** The field that an expression selects; null if there is none. */
    public @Nullable Field field(String selected) {
        Field field = fields.get(selected);
        return field == null && FieldNames.isReserved(selected)
                ? fields.get("__" + selected + "__")
                : field;
    }

    /** Types are compared by identity, because a comparison of recursive types would never end. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return name.isEmpty() ? kind.name() : name;
    }
}
