package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.SchemaPattern;
import io.jarnetes.apiserver.schema.codec.GoNumbers;
import io.jarnetes.apiserver.server.registry.apiextensions.SchemaFormats;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a schema node requires of a value besides its type. Limits that aren't set are null.
 *
 * @param format empty if there is none, or if it has no effect
 * @param pattern null for none
 * @param allOf with {@code anyOf}, {@code oneOf} and {@code not}: schemas that the same value is
 *     checked against
 * @param validations the rules of {@code x-kubernetes-validations}
 */
record ValueRules(
        List<String> required,
        List<JsonNode> enumeration,
        String format,
        @Nullable SchemaPattern pattern,
        @Nullable Double minimum,
        boolean exclusiveMinimum,
        @Nullable Double maximum,
        boolean exclusiveMaximum,
        @Nullable Double multipleOf,
        @Nullable Long minLength,
        @Nullable Long maxLength,
        @Nullable Long minItems,
        @Nullable Long maxItems,
        @Nullable Long minProperties,
        @Nullable Long maxProperties,
        List<StructuralSchema> allOf,
        List<StructuralSchema> anyOf,
        List<StructuralSchema> oneOf,
        @Nullable StructuralSchema not,
        RuleSet validations) {

    /**
     * Reads the rules of a schema node.
     *
     * @param resource whether its values are whole objects
     */
    static ValueRules read(JsonNode schema, boolean resource) {
        List<Rule> rules = new ArrayList<>(Rule.read(schema));
        schema.path("allOf").forEach(each -> rules.addAll(Rule.read(each)));
        List<JsonNode> enumeration = new ArrayList<>();
        schema.path("enum").forEach(each -> enumeration.add(GoNumbers.rewritten(each)));
        return new ValueRules(
                StructuralSchema.texts(schema.path("required")),
                List.copyOf(enumeration),
                SchemaFormats.effective(schema),
                pattern(schema.path("pattern").asString("")),
                number(schema, "minimum"),
                schema.path("exclusiveMinimum").asBoolean(false),
                number(schema, "maximum"),
                schema.path("exclusiveMaximum").asBoolean(false),
                number(schema, "multipleOf"),
                count(schema, "minLength"),
                count(schema, "maxLength"),
                count(schema, "minItems"),
                count(schema, "maxItems"),
                count(schema, "minProperties"),
                count(schema, "maxProperties"),
                schemas(schema.path("allOf")),
                schemas(schema.path("anyOf")),
                schemas(schema.path("oneOf")),
                schema.path("not").isObject() ? StructuralSchema.read(schema.path("not")) : null,
                new RuleSet(rules, schema, resource));
    }

    private static List<StructuralSchema> schemas(JsonNode list) {
        List<StructuralSchema> schemas = new ArrayList<>();
        list.forEach(each -> schemas.add(StructuralSchema.read(each)));
        return List.copyOf(schemas);
    }

    private static @Nullable SchemaPattern pattern(String text) {
        return text.isEmpty() ? null : SchemaPattern.of(text);
    }

    private static @Nullable Double number(JsonNode schema, String name) {
        return schema.path(name).isNumber() ? schema.get(name).doubleValue() : null;
    }

    private static @Nullable Long count(JsonNode schema, String name) {
        return schema.path(name).isNumber() ? schema.get(name).asLong() : null;
    }
}
