package io.jarnetes.apiserver.cel.types;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The types of whole objects, built-in and custom ones, from the schema of their kind. */
public final class KindTypes {

    private final Schema schema;

    /** The types on the way to the current one, at which a recursive type ends. */
    private final Set<String> open = new HashSet<>();

    private KindTypes(Schema schema) {
        this.schema = schema;
    }

    /** The type of a kind's objects; empty if its fields aren't known. */
    public static Optional<DeclaredType> of(Schema schema, GroupVersionKind kind) {
        return schema.type(kind).map(new KindTypes(schema)::struct);
    }

    private DeclaredType struct(TypeSchema type) {
        if (!open.add(type.name())) {
            return DeclaredType.DYN;
        }
        Map<String, DeclaredType.Field> fields = new LinkedHashMap<>();
        for (FieldSchema field : type.fields()) {
            FieldNames.escape(field.name())
                    .ifPresent(name ->
                            fields.put(name, new DeclaredType.Field(field.name(), field(field))));
        }
        open.remove(type.name());
        return DeclaredType.object(type.name().replaceAll("\\W", "_"), fields, 0);
    }

    private DeclaredType field(FieldSchema field) {
        DeclaredType value = value(field);
        return switch (field.shape()) {
            case SINGLE -> value;
            case LIST -> DeclaredType.list(value);
            case MAP -> DeclaredType.map(value, 0);
            case MAP_OF_LISTS -> DeclaredType.map(DeclaredType.list(value), 0);
        };
    }

    private DeclaredType value(FieldSchema field) {
        return switch (field.type()) {
            case STRING, DURATION -> DeclaredType.STRING;
            case BOOLEAN -> DeclaredType.BOOL;
            case INT32, INT64 -> DeclaredType.INT;
            case DOUBLE -> DeclaredType.DOUBLE;
            case BYTES -> DeclaredType.simple(DeclaredType.Kind.BYTES, 0, 0);
            case TIME, MICRO_TIME -> DeclaredType.TIMESTAMP;
            case QUANTITY, INT_OR_STRING, RAW_OBJECT, ANY -> DeclaredType.DYN;
            case OBJECT -> struct(schema.require(field.ref()));
        };
    }
}
