package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** The keywords of schemas, and the schemas that are nested in one. */
public final class Keywords {

    public static final String ADDITIONAL = "additionalProperties";
    public static final String EMBEDDED = "x-kubernetes-embedded-resource";
    public static final String INT_OR_STRING = "x-kubernetes-int-or-string";
    public static final String LIST_KEYS = "x-kubernetes-list-map-keys";
    public static final String LIST_TYPE = "x-kubernetes-list-type";
    public static final String MAP_TYPE = "x-kubernetes-map-type";
    public static final String PRESERVES = "x-kubernetes-preserve-unknown-fields";
    static final String RULES = "x-kubernetes-validations";

    /** The fields that every whole object has. */
    public static final List<String> TYPE_AND_METADATA = List.of("apiVersion", "kind", "metadata");

    /** Keywords for which false and empty values differ from none. */
    private static final Set<String> POINTERS =
            Set.of(
                    "default",
                    "dependencies",
                    "example",
                    "items",
                    "not",
                    "$ref",
                    "additionalItems",
                    "externalDocs",
                    ADDITIONAL,
                    LIST_TYPE,
                    MAP_TYPE,
                    PRESERVES);

    private Keywords() {}

    /** Whether a keyword has another value than Go's zero value. */
    static boolean has(JsonNode schema, String keyword) {
        JsonNode value = schema.get(keyword);
        if (value == null || value.isNull()) {
            return false;
        }
        return POINTERS.contains(keyword)
                || switch (value.getNodeType()) {
                    case STRING -> !value.stringValue().isEmpty();
                    case BOOLEAN -> value.booleanValue();
                    case ARRAY, OBJECT -> !value.isEmpty();
                    default -> true;
                };
    }

    /** Whether a schema has no keywords but these. */
    static boolean hasOnly(JsonNode schema, String... keywords) {
        return schema.propertyNames().stream()
                .allMatch(name -> List.of(keywords).contains(name) || !has(schema, name));
    }

    /** The schemas that the same value is checked against, by their step, such as {@code .not}. */
    static Map<String, JsonNode> conditions(JsonNode schema) {
        Map<String, JsonNode> found = new LinkedHashMap<>();
        single(schema, "not", found);
        for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
            for (int i = 0; i < schema.path(keyword).size(); i++) {
                found.put("." + keyword + "[" + i + "]", schema.path(keyword).path(i));
            }
        }
        return found;
    }

    /** The schemas of a value's parts, by their step, such as {@code .properties[a]}. */
    static Map<String, JsonNode> parts(JsonNode schema) {
        Map<String, JsonNode> found = new LinkedHashMap<>();
        single(schema, ADDITIONAL, found);
        named(schema, "properties", found);
        single(schema, "items", found);
        return found;
    }

    /** All schemas that are directly inside this one, by their step. */
    static Map<String, JsonNode> nested(JsonNode schema) {
        Map<String, JsonNode> found = parts(schema);
        found.putAll(conditions(schema));
        named(schema, "definitions", found);
        return found;
    }

    /** Visits a schema and all that are inside it. */
    static void walk(JsonNode schema, Consumer<JsonNode> visitor) {
        visitor.accept(schema);
        for (JsonNode each : nested(schema).values()) {
            walk(each, visitor);
        }
    }

    private static void single(JsonNode schema, String keyword, Map<String, JsonNode> found) {
        if (schema.path(keyword).isObject()) {
            found.put("." + keyword, schema.path(keyword));
        }
    }

    private static void named(JsonNode schema, String keyword, Map<String, JsonNode> found) {
        for (Map.Entry<String, JsonNode> each : schema.path(keyword).properties()) {
            found.put("." + keyword + "[" + each.getKey() + "]", each.getValue());
        }
    }

    /** Reports a keyword that is missing, or has another text than the wanted one. */
    static void require(
            JsonNode schema,
            String keyword,
            String wanted,
            String why,
            String at,
            FieldErrors errors) {
        String found = Trees.text(schema, keyword);
        if (found.isEmpty()) {
            errors.required(at + "." + keyword, "must be " + wanted + " if " + why);
        } else if (!found.equals(wanted)) {
            errors.invalid(at + "." + keyword, found, "must be " + wanted + " if " + why);
        }
    }
}
