package io.jarnetes.apiserver.cel.types;

import io.jarnetes.apiserver.cel.types.DeclaredType.Field;
import io.jarnetes.apiserver.cel.types.DeclaredType.Identity;
import io.jarnetes.apiserver.cel.types.DeclaredType.Kind;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Types from the structural schemas of CustomResourceDefinitions. Values without a limit in the
 * schema can be as large as a request.
 */
public final class SchemaTypes {

    private static final long QUOTES = 2;
    private static final long DURATION_LENGTH = 32;
    private static final long DATE_LENGTH = 12;
    private static final long TIME_LENGTH = 32;
    private static final long NAME_LENGTH = 253;
    private static final int BYTES_OF_CHARACTER = 4;

    private SchemaTypes() {}

    /**
     * The type of a schema's values; empty for values that expressions can't read.
     *
     * @param resource whether it is a whole object, which always has a kind and a name
     */
    public static Optional<DeclaredType> of(JsonNode schema, boolean resource) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean(false)) {
            long length =
                    schema.has("maxLength")
                            ? limit(schema, "maxLength") * BYTES_OF_CHARACTER
                            : DeclaredType.MAX_REQUEST_BYTES - QUOTES;
            return Optional.of(DeclaredType.simple(Kind.DYN, length, 1));
        }
        return switch (Trees.text(schema, "type")) {
            case "array" -> list(schema);
            case "object" -> object(schema, resource);
            case "string" -> Optional.of(text(schema));
            case "boolean" -> Optional.of(DeclaredType.BOOL);
            case "number" -> Optional.of(DeclaredType.DOUBLE);
            case "integer" -> Optional.of(DeclaredType.INT);
            default -> resource ? object(schema, true) : Optional.empty();
        };
    }

    private static Optional<DeclaredType> child(JsonNode schema) {
        return of(schema, schema.path("x-kubernetes-embedded-resource").asBoolean(false));
    }

    private static long limit(JsonNode schema, String name) {
        return Math.max(0, schema.path(name).asLong(0));
    }

    private static Optional<DeclaredType> list(JsonNode schema) {
        JsonNode items = schema.path("items");
        Identity identity =
                switch (Trees.text(schema, "x-kubernetes-list-type")) {
                    case "set" -> Identity.SET;
                    case "map" -> Identity.KEYS;
                    default -> Identity.ORDER;
                };
        List<String> keys = new ArrayList<>();
        Trees.texts(schema, "x-kubernetes-list-map-keys")
                .forEach(key -> keys.add(FieldNames.escape(key).orElse(key)));
        return items.isObject()
                ? child(items)
                        .map(type ->
                                DeclaredType.list(
                                        type,
                                        schema.has("maxItems")
                                                ? limit(schema, "maxItems")
                                                : (DeclaredType.MAX_REQUEST_BYTES - QUOTES)
                                                        / (type.minSize() + 1),
                                        identity,
                                        keys))
                : Optional.empty();
    }

    private static Optional<DeclaredType> object(JsonNode schema, boolean resource) {
        JsonNode values = schema.path("additionalProperties");
        if (values.isObject()) {
            return child(values)
                    .map(type ->
                            DeclaredType.map(
                                    type,
                                    schema.has("maxProperties")
                                            ? limit(schema, "maxProperties")
                                            : (DeclaredType.MAX_REQUEST_BYTES - QUOTES)
                                                    / (type.minSize() + 6)));
        }
        boolean implied = resource && !declaresIdentity(schema);
        List<String> required = Trees.texts(schema, "required");
        Map<String, Field> fields = new LinkedHashMap<>();
        long size = QUOTES;
        for (Map.Entry<String, JsonNode> each : schema.path("properties").properties()) {
            String name = each.getKey();
            DeclaredType type = child(each.getValue()).orElse(null);
            if (type == null || implied && name.equals("metadata")) {
                continue;
            }
            FieldNames.escape(name)
                    .ifPresent(escaped -> fields.put(escaped, new Field(name, type)));
            if (required.contains(name) && !each.getValue().hasNonNull("default")) {
                size += name.length() + type.minSize() + 4;
            }
        }
        if (implied) {
            DeclaredType text = text(Trees.object());
            fields.put("kind", new Field("kind", text));
            fields.put("apiVersion", new Field("apiVersion", text));
            fields.put(
                    "metadata",
                    new Field(
                            "metadata",
                            DeclaredType.object(
                                    "",
                                    Map.of(
                                            "name",
                                            name(schema, "name", NAME_LENGTH),
                                            "generateName",
                                            name(schema, "generateName", NAME_LENGTH - 1)))));
        }
        return Optional.of(DeclaredType.object("", fields, size));
    }

    /** Upstream takes such a schema as it is, so a name without maxLength has no limit there. */
    private static boolean declaresIdentity(JsonNode schema) {
        JsonNode fields = schema.path("properties");
        JsonNode names = fields.path("metadata").path("properties");
        return Trees.text(fields, "metadata", "type").equals("object")
                && Stream.of(
                                fields.path("kind"),
                                fields.path("apiVersion"),
                                names.path("name"),
                                names.path("generateName"))
                        .allMatch(each -> Trees.text(each, "type").equals("string"));
    }

    private static DeclaredType name(JsonNode resource, String field, long most) {
        JsonNode own = resource.at("/properties/metadata/properties").path(field);
        return text(
                Trees.object()
                        .put("maxLength", Math.min(most, own.path("maxLength").asLong(most))));
    }

    private static DeclaredType text(JsonNode schema) {
        boolean limited = schema.has("maxLength");
        long request = DeclaredType.MAX_REQUEST_BYTES - QUOTES;
        return switch (Trees.text(schema, "format")) {
            case "byte" ->
                    DeclaredType.simple(
                            Kind.BYTES, limited ? limit(schema, "maxLength") : request, QUOTES);
            case "duration" -> DeclaredType.simple(Kind.DURATION, DURATION_LENGTH, 3);
            case "date" -> DeclaredType.simple(Kind.TIMESTAMP, DATE_LENGTH, DATE_LENGTH);
            case "date-time" -> DeclaredType.simple(Kind.TIMESTAMP, TIME_LENGTH, 21);
            default ->
                    DeclaredType.simple(
                            Kind.STRING,
                            limited
                                    ? limit(schema, "maxLength") * BYTES_OF_CHARACTER
                                    : schema.path("enum").isEmpty() ? request : longest(schema),
                            QUOTES);
        };
    }

    private static long longest(JsonNode schema) {
        return Trees.texts(schema, "enum").stream()
                .mapToLong(each -> each.getBytes(StandardCharsets.UTF_8).length)
                .max()
                .orElse(0);
    }
}
