package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.ExtendedSchema;
import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The built-in schema and, beside it, the types of custom resources, against which the expressions
 * of admission policies are checked. The types of a kind are created when they are first needed.
 */
final class CustomTypes extends ExtendedSchema {

    private static final String OBJECT_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";

    private final Function<GroupVersionKind, @Nullable CustomVersion> versions;
    private final Map<GroupVersionKind, Made> kinds = new ConcurrentHashMap<>();

    private record Made(DeclaredSchema from, Optional<TypeSchema> type) {}

    /**
     * @param versions the version of a kind that is served now; null for kinds that aren't custom
     */
    CustomTypes(Schema builtIn, Function<GroupVersionKind, @Nullable CustomVersion> versions) {
        super(builtIn);
        this.versions = versions;
    }

    @Override
    public Optional<TypeSchema> type(GroupVersionKind kind) {
        CustomVersion version = versions.apply(kind);
        if (version == null) {
            return super.type(kind);
        }
        Made made = kinds.get(kind);
        if (made == null || made.from() != version.declared()) {
            made = new Made(version.declared(), make(kind, version));
            kinds.put(kind, made);
        }
        return made.type();
    }

    /** Drops the types of a kind that isn't served any more. */
    void forget(GroupVersionKind kind) {
        kinds.remove(kind);
        removeTypes(kind + ".");
    }

    private Optional<TypeSchema> make(GroupVersionKind kind, CustomVersion version) {
        if (version.schema().preserves()) {
            return Optional.empty();
        }
        List<FieldSchema> fields = new ArrayList<>();
        fields.add(FieldSchema.custom("apiVersion", Shape.SINGLE, ScalarType.STRING, ""));
        fields.add(FieldSchema.custom("kind", Shape.SINGLE, ScalarType.STRING, ""));
        fields.add(FieldSchema.custom("metadata", Shape.SINGLE, ScalarType.OBJECT, OBJECT_META));
        version.schema()
                .properties()
                .forEach((name, schema) -> {
                    if (!List.of("apiVersion", "kind", "metadata").contains(name)) {
                        fields.add(field(kind + "." + name, name, schema));
                    }
                });
        return Optional.of(TypeSchema.custom(kind.toString(), false, fields));
    }

    private FieldSchema field(String path, String name, StructuralSchema schema) {
        StructuralSchema items = schema.items();
        StructuralSchema values = schema.additional();
        if (schema.preserves()) {
            return FieldSchema.custom(name, Shape.SINGLE, ScalarType.ANY, "");
        }
        if (schema.type().equals("array") && items != null) {
            return FieldSchema.custom(name, Shape.LIST, scalar(items), reference(path, items));
        }
        if (schema.type().equals("object") && schema.properties().isEmpty() && values != null) {
            return FieldSchema.custom(name, Shape.MAP, scalar(values), reference(path, values));
        }
        return FieldSchema.custom(name, Shape.SINGLE, scalar(schema), reference(path, schema));
    }

    /** Creates the type of a struct below a path; empty for values without fields of their own. */
    private String reference(String path, StructuralSchema schema) {
        if (scalar(schema) != ScalarType.OBJECT) {
            return "";
        }
        List<FieldSchema> fields = new ArrayList<>();
        schema.properties()
                .forEach((name, each) -> fields.add(field(path + "." + name, name, each)));
        add(TypeSchema.custom(path, schema.atomicMap(), fields));
        return path;
    }

    private static ScalarType scalar(StructuralSchema schema) {
        if (schema.intOrString()) {
            return ScalarType.INT_OR_STRING;
        }
        return switch (schema.type()) {
            case "string" -> ScalarType.STRING;
            case "boolean" -> ScalarType.BOOLEAN;
            case "integer" -> ScalarType.INT64;
            case "number" -> ScalarType.DOUBLE;
            case "object" ->
                    schema.preserves()
                                    || schema.additional() != null
                                    || schema.allowsOthers() != null
                            ? ScalarType.ANY
                            : ScalarType.OBJECT;
            default -> ScalarType.ANY;
        };
    }
}
