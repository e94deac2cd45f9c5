package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The versions of a definition as upstream's errors print them: in the internal form, which has
 * everything that all versions share outside of them.
 */
final class InternalVersions {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The parts of a schema in Go's order, with the text for a missing one. */
    private static final List<String> PARTS =
            List.of(
                    "id ''",
                    "$schema ''",
                    "$ref null",
                    "description ''",
                    "type ''",
                    "nullable false",
                    "format ''",
                    "title ''",
                    "default null",
                    "maximum null",
                    "exclusiveMaximum false",
                    "minimum null",
                    "exclusiveMinimum false",
                    "maxLength null",
                    "minLength null",
                    "pattern ''",
                    "maxItems null",
                    "minItems null",
                    "uniqueItems false",
                    "multipleOf null",
                    "enum null",
                    "maxProperties null",
                    "minProperties null",
                    "required null",
                    "items null",
                    "allOf null",
                    "oneOf null",
                    "anyOf null",
                    "not null",
                    "properties null",
                    "additionalProperties null",
                    "patternProperties null",
                    "dependencies null",
                    "additionalItems null",
                    "definitions null",
                    "externalDocs null",
                    "example null",
                    "x-kubernetes-preserve-unknown-fields null",
                    "x-kubernetes-embedded-resource false",
                    "x-kubernetes-int-or-string false",
                    "x-kubernetes-list-map-keys null",
                    "x-kubernetes-list-type null",
                    "x-kubernetes-map-type null",
                    "x-kubernetes-validations null");

    private InternalVersions() {}

    static JsonNode of(JsonNode versions) {
        if (!versions.isArray()) {
            return NODES.nullNode();
        }
        ArrayNode shown = NODES.arrayNode();
        for (JsonNode version : versions) {
            ObjectNode node = shown.addObject();
            node.put("Name", Trees.text(version, "name"));
            node.put("Served", Trees.flag(version, "served"));
            node.put("Storage", Trees.flag(version, "storage"));
            node.put("Deprecated", Trees.flag(version, "deprecated"));
            node.set("DeprecationWarning", version.get("deprecationWarning"));
            own(
                    node,
                    versions,
                    version,
                    "schema",
                    schema -> {
                        ObjectNode holder = NODES.objectNode();
                        holder.set("OpenAPIV3Schema", schema(schema.path("openAPIV3Schema")));
                        return holder;
                    });
            own(node, versions, version, "subresources", InternalVersions::named);
            own(node, versions, version, "additionalPrinterColumns", InternalVersions::named);
            own(node, versions, version, "selectableFields", InternalVersions::named);
        }
        return shown;
    }

    private static void own(
            ObjectNode node,
            JsonNode versions,
            JsonNode version,
            String name,
            Function<JsonNode, JsonNode> form) {
        JsonNode value = version.path(name);
        boolean shared = versions.valueStream().allMatch(each -> each.path(name).equals(value));
        node.set(goName(name), shared || value.isMissingNode() ? null : form.apply(value));
    }

    static JsonNode schema(JsonNode schema) {
        if (!schema.isObject()) {
            return NODES.nullNode();
        }
        ObjectNode node = NODES.objectNode();
        for (String part : PARTS) {
            String name = part.substring(0, part.indexOf(' '));
            JsonNode value = schema.get(name);
            JsonNode missing =
                    switch (part.substring(name.length() + 1)) {
                        case "''" -> NODES.stringNode("");
                        case "false" -> NODES.booleanNode(false);
                        default -> NODES.nullNode();
                    };
            node.set(goName(name), value == null ? missing : part(name, value));
        }
        return node;
    }

    static JsonNode part(String name, JsonNode value) {
        return switch (name) {
            case "not" -> schema(value);
            case "allOf", "anyOf", "oneOf" -> {
                ArrayNode list = NODES.arrayNode();
                value.forEach(each -> list.add(schema(each)));
                yield list;
            }
            case "properties", "patternProperties", "definitions" -> {
                ObjectNode map = NODES.objectNode();
                TreeMap<String, JsonNode> sorted = new TreeMap<>();
                value.properties().forEach(each -> sorted.put(each.getKey(), each.getValue()));
                sorted.forEach((key, each) -> map.set(key, schema(each)));
                yield map;
            }
            case "items" -> {
                ObjectNode items = NODES.objectNode();
                items.set("Schema", schema(value));
                yield items.set("JSONSchemas", value.isArray() ? part("allOf", value) : null);
            }
            case "additionalProperties", "additionalItems" -> {
                ObjectNode values = NODES.objectNode();
                values.put("Allows", value.isObject() || value.asBoolean(false));
                values.set("Schema", schema(value));
                yield values;
            }
            case "x-kubernetes-validations" -> {
                ArrayNode rules = NODES.arrayNode();
                value.forEach(each -> rules.add(SchemaExpressions.shown(each)));
                yield rules;
            }
            default -> value;
        };
    }

    /** The same values, with Go's names for the fields. */
    private static JsonNode named(JsonNode value) {
        if (value instanceof ArrayNode list) {
            ArrayNode copy = NODES.arrayNode();
            list.forEach(each -> copy.add(named(each)));
            return copy;
        }
        if (value instanceof ObjectNode object) {
            ObjectNode copy = NODES.objectNode();
            object.properties()
                    .forEach(each -> copy.set(goName(each.getKey()), named(each.getValue())));
            return copy;
        }
        return value;
    }

    static String goName(String name) {
        StringBuilder go = new StringBuilder();
        for (String word : name.replace("x-kubernetes-", "x-").replace("$", "").split("-")) {
            go.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
        }
        return go.toString().replace("Json", "JSON").replaceAll("^Id$", "ID");
    }
}
