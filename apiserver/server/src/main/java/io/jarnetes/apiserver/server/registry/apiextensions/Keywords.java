package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.registry.validation.Field;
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

    static boolean has(Field schema, String keyword) {
        return has(schema.value(), keyword);
    }

    /** Whether a schema has no keywords but these. */
    static boolean hasOnly(Field schema, String... keywords) {
        return schema.value().propertyNames().stream()
                .allMatch(name -> List.of(keywords).contains(name) || !has(schema, name));
    }

    /** The schemas that the same value is checked against, by their step, such as {@code not}. */
    static Map<String, Field> conditions(Field schema) {
        Map<String, Field> found = new LinkedHashMap<>();
        single(schema, "not", found);
        for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
            for (int i = 0; i < schema.at(keyword).size(); i++) {
                found.put(keyword + "[" + i + "]", schema.at(keyword).item(i));
            }
        }
        return found;
    }

    /** The schemas of a value's parts, by their step, such as {@code properties[a]}. */
    static Map<String, Field> parts(Field schema) {
        Map<String, Field> found = new LinkedHashMap<>();
        single(schema, ADDITIONAL, found);
        named(schema, "properties", found);
        single(schema, "items", found);
        return found;
    }

    /** All schemas that are directly inside this one, by their step. */
    static Map<String, Field> nested(Field schema) {
        Map<String, Field> found = parts(schema);
        found.putAll(conditions(schema));
        named(schema, "definitions", found);
        return found;
    }

    /** Visits a schema and all that are inside it. */
    static void walk(Field schema, Consumer<Field> visitor) {
        visitor.accept(schema);
        for (Field each : nested(schema).values()) {
            walk(each, visitor);
        }
    }

    private static void single(Field schema, String keyword, Map<String, Field> found) {
        if (schema.at(keyword).value().isObject()) {
            found.put(keyword, schema.at(keyword));
        }
    }

    private static void named(Field schema, String keyword, Map<String, Field> found) {
        for (String name : schema.at(keyword).value().propertyNames()) {
            found.put(keyword + "[" + name + "]", schema.at(keyword).key(name));
        }
    }

    /** Reports a keyword that is missing, or has another text than the wanted one. */
    static void require(Field keyword, String wanted, String why) {
        if (keyword.empty()) {
            keyword.required("must be " + wanted + " if " + why);
        } else if (!keyword.text().equals(wanted)) {
            keyword.invalid("must be " + wanted + " if " + why);
        }
    }
}
