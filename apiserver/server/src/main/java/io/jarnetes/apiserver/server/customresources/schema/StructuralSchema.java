package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.schema.codec.GoNumbers;
import io.jarnetes.apiserver.server.registry.apiextensions.Keywords;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One node of a custom resource's {@code openAPIV3Schema}, parsed once, so that requests don't have
 * to read the definition.
 *
 * @param type empty where any type is allowed
 * @param preserves whether unknown fields are kept ({@code x-kubernetes-preserve-unknown-fields})
 * @param embedded whether it has {@code x-kubernetes-embedded-resource}
 * @param resource whether it holds a whole object: an embedded one, or the custom resource itself
 * @param items the schema of an array's elements
 * @param additional the schema of a map's values; null if none is declared
 * @param allowsOthers {@code additionalProperties} if it is a boolean; otherwise null
 * @param defaultValue null for none
 * @param rules how its value is checked
 * @param hasRules whether there are {@code x-kubernetes-validations} here or anywhere below
 * @param hasEmbedded whether there is an embedded object anywhere below
 */
public record StructuralSchema(
        String type,
        boolean nullable,
        boolean intOrString,
        boolean preserves,
        boolean embedded,
        boolean resource,
        Map<String, StructuralSchema> properties,
        @Nullable StructuralSchema items,
        @Nullable StructuralSchema additional,
        @Nullable Boolean allowsOthers,
        @Nullable JsonNode defaultValue,
        ListType listType,
        List<String> listKeys,
        boolean atomicMap,
        ValueRules rules,
        boolean hasRules,
        boolean hasEmbedded) {

    /** How the items of a list are identified. */
    public enum ListType {
        ATOMIC,
        SET,
        MAP
    }

    /** Keeps every field; for versions without a schema. */
    public static final StructuralSchema ANYTHING =
            ofResource(Trees.object().put("type", "object").put(Keywords.PRESERVES, true));

    /** Reads the schema of a whole resource. */
    public static StructuralSchema ofResource(JsonNode schema) {
        return read(schema, true);
    }

    /** Reads an apiextensions.k8s.io/v1 JSONSchemaProps. */
    static StructuralSchema read(JsonNode schema) {
        return read(schema, Trees.flag(schema, Keywords.EMBEDDED));
    }

    private static StructuralSchema read(JsonNode schema, boolean resource) {
        Map<String, StructuralSchema> properties = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> each : schema.path("properties").properties()) {
            properties.put(each.getKey(), read(each.getValue()));
        }
        JsonNode additional = schema.path(Keywords.ADDITIONAL);
        StructuralSchema items =
                schema.path("items").isObject() ? read(schema.path("items")) : null;
        StructuralSchema values = additional.isObject() ? read(additional) : null;
        List<StructuralSchema> below = new ArrayList<>(properties.values());
        if (items != null) {
            below.add(items);
        }
        if (values != null) {
            below.add(values);
        }
        ValueRules rules = ValueRules.read(schema, resource);
        return new StructuralSchema(
                Trees.text(schema, "type"),
                Trees.flag(schema, "nullable"),
                Trees.flag(schema, Keywords.INT_OR_STRING),
                Trees.flag(schema, Keywords.PRESERVES),
                Trees.flag(schema, Keywords.EMBEDDED),
                resource,
                properties,
                items,
                values,
                allowsOthers(additional, properties.isEmpty()),
                schema.hasNonNull("default") ? GoNumbers.rewritten(schema.get("default")) : null,
                listType(Trees.text(schema, Keywords.LIST_TYPE)),
                texts(schema.path(Keywords.LIST_KEYS)),
                Trees.text(schema, Keywords.MAP_TYPE).equals("atomic"),
                rules,
                !rules.validations().isEmpty() || below.stream().anyMatch(each -> each.hasRules),
                below.stream().anyMatch(each -> each.embedded || each.hasEmbedded));
    }

    /**
     * Only a stored definition can have {@code false} beside properties, where it has no effect.
     */
    private static @Nullable Boolean allowsOthers(JsonNode additional, boolean alone) {
        return additional.isBoolean() && (alone || additional.booleanValue())
                ? additional.booleanValue()
                : null;
    }

    private static ListType listType(String name) {
        return switch (name) {
            case "set" -> ListType.SET;
            case "map" -> ListType.MAP;
            default -> ListType.ATOMIC;
        };
    }

    public static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(each -> texts.add(each.asString("")));
        return List.copyOf(texts);
    }

    /** The schema of a field; null if it isn't declared. */
    @Nullable StructuralSchema field(String name) {
        StructuralSchema property = properties.get(name);
        return property == null ? additional : property;
    }

    /** Whether a field is one of those that every whole object has, declared or not. */
    boolean isTypeOrMetadata(String name) {
        return resource && Keywords.TYPE_AND_METADATA.contains(name);
    }
}
