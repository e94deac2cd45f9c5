package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.server.registry.apiextensions.Keywords;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes schemas of custom resources, which are nearly always valid, and faulty copies of them. */
record RandomSchemas(RandomValues values) {

    static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    static final String GROUP = "schemas.example.com";

    private static final String TYPES =
            "string integer number boolean either any object object object map list set keyed embedded bare";

    /** What a value of each type may be restricted by. */
    private static final JsonNode RESTRICTIONS =
            RandomValues.json(
                    """
                    {'string': [{'maxLength': 2}, {'minLength': 1}, {'pattern': '^[ab]'},
                       {'enum': ['a', 'b', 'a&b']}, {'format': 'hostname'}, {'not': {'enum': ['b']}},
                       {'anyOf': [{'maxLength': 1}, {'format': 'ipv4'}]},
                       {'oneOf': [{'pattern': 'a'}, {'pattern': 'b', 'maxLength': 3}]}],
                     'integer': [{'minimum': 1}, {'maximum': 3, 'exclusiveMaximum': true},
                       {'multipleOf': 2}, {'enum': [0, 1, 2]}, {'allOf': [{'minimum': 0}, {'maximum': 2}]},
                       {'x-kubernetes-validations': [{'rule': 'self != 2', 'reason': 'FieldValueForbidden'}]}],
                     'number': [{'minimum': 0.5, 'exclusiveMinimum': true}, {'maximum': 2.5},
                       {'multipleOf': 0.1}, {'enum': [1, 2.5]}],
                     'boolean': [{'enum': [true]}],
                     '': [{'maxLength': 2}, {'minimum': 1}, {'anyOf': [{'enum': [1]}, {'pattern': 'a'}]}],
                     'array': [{'maxItems': 2}, {'minItems': 1}, {'not': {'items': {'enum': ['a', 1]}}}],
                     'object': [{'required': ['a']}, {'minProperties': 1}, {'maxProperties': 2},
                       {'oneOf': [{'required': ['a']}, {'required': ['b']}]},
                       {'anyOf': [{'required': ['c']}, {'properties': {'a': {'enum': ['a', 1]}}},
                         {'required': ['a'], 'properties': {'b': {'not': {}}}}]}]}
                    """);

    /** Keywords that are wrong in most places. */
    private static final JsonNode FAULTS =
            RandomValues.json(
                    """
                    [{'type': ''}, {'type': 'null'}, {'type': 'array'}, {'type': 'object'},
                     {'type': 'string'}, {'nullable': true}, {'uniqueItems': true}, {'id': 'a'},
                     {'$ref': 'a'}, {'$schema': 'a'}, {'additionalItems': false}, {'items': [{}]},
                     {'items': {}}, {'definitions': {'a': {'id': 'a'}}}, {'patternProperties': {'a': {}}},
                     {'additionalProperties': false}, {'additionalProperties': true},
                     {'additionalProperties': {'type': 'string'}}, {'description': 'a'}, {'title': 'a'},
                     {'default': 'a'}, {'default': {'z': 1}}, {'default': [1]}, {'pattern': '('},
                     {'required': []}, {'properties': {'metadata': {'type': 'string'}}},
                     {'properties': {'kind': {'type': 'string', 'default': 'A'}}},
                     {'anyOf': [{'type': 'integer'}, {'type': 'string'}]},
                     {'anyOf': [{'type': 'string'}, {'type': 'integer'}]},
                     {'allOf': [{'anyOf': [{'type': 'integer'}, {'type': 'string'}]}]},
                     {'not': {'properties': {'z': {}}, 'items': {}}},
                     {'x-kubernetes-preserve-unknown-fields': false},
                     {'x-kubernetes-preserve-unknown-fields': true},
                     {'x-kubernetes-embedded-resource': true}, {'x-kubernetes-int-or-string': true},
                     {'x-kubernetes-list-type': 'set'}, {'x-kubernetes-list-type': 'map'},
                     {'x-kubernetes-list-type': 'bag'}, {'x-kubernetes-list-map-keys': ['a', 'a']},
                     {'x-kubernetes-map-type': 'granular'}, {'x-kubernetes-map-type': 'bag'},
                     {'x-kubernetes-validations': [{'rule': 'true', 'fieldPath': '.a'}]}]
                    """);

    /**
     * The CRD of the cluster-scoped kind {@code ThingNUMBER}.
     *
     * @param own the schema of v1, which is {@code sound} or a faulty copy of it
     * @param status whether it has that subresource; otherwise it has a v2 without restrictions
     */
    ObjectNode definition(long number, ObjectNode own, ObjectNode sound, boolean status) {
        ObjectNode definition = Trees.object();
        definition.putObject("metadata").put("name", "things" + number + "." + GROUP);
        ObjectNode spec = definition.putObject("spec").put("group", GROUP).put("scope", "Cluster");
        spec.putObject("names").put("plural", "things" + number).put("kind", "Thing" + number);
        ObjectNode first = addVersion(spec, "v1", own).put("storage", true);
        if (status) {
            first.putObject("subresources").putObject("status");
        } else {
            addVersion(spec, "v2", loosened(sound));
        }
        for (String type : List.of("string", "string", "string", "string", "integer", "boolean")) {
            first.withArray("/additionalPrinterColumns")
                    .addObject()
                    .put("name", "A")
                    .put("type", type)
                    .put("jsonPath", ".spec" + path(sound.at("/properties/spec")));
        }
        return definition;
    }

    private static ObjectNode addVersion(ObjectNode spec, String name, ObjectNode own) {
        ObjectNode version =
                spec.withArray("/versions").addObject().put("name", name).put("served", true);
        version.putObject("schema").set("openAPIV3Schema", own);
        return version;
    }

    ObjectNode resource() {
        ObjectNode root = Trees.object().put("type", "object");
        ObjectNode properties = root.putObject("properties");
        properties.set("spec", decorated(object(3)));
        properties.set("status", decorated(object(1)));
        if (values.chance(20)) {
            properties.set(
                    "metadata",
                    schema(
                            "{'type': 'object', 'properties': {'name': {'type': 'string', 'pattern': '[^0]$'}}}"));
        }
        return values.chance(10) ? root.put(Keywords.PRESERVES, true) : root;
    }

    private ObjectNode node(int depth) {
        List<String> types = List.of(TYPES.split(" "));
        String type = values.pick(depth <= 0 ? types.subList(0, 6) : types);
        return decorated(
                switch (type) {
                    case "either" -> Trees.object().put(Keywords.INT_OR_STRING, true);
                    case "any" -> Trees.object().put(Keywords.PRESERVES, true);
                    case "object" -> object(depth - 1);
                    case "bare" -> typed("object");
                    case "map" ->
                            typed("object")
                                    .set(
                                            Keywords.ADDITIONAL,
                                            values.chance(75)
                                                    ? node(depth - 1)
                                                    : BooleanNode.valueOf(values.chance(80)));
                    case "list" -> typed("array").set("items", node(depth - 1));
                    case "set" ->
                            typed("array")
                                    .put(Keywords.LIST_TYPE, "set")
                                    .set(
                                            "items",
                                            values.chance(90)
                                                    ? typed(values.pick(types.subList(0, 3)))
                                                    : object(0).put(Keywords.MAP_TYPE, "atomic"));
                    case "keyed" -> keyed(depth - 1);
                    case "embedded" -> object(depth - 1).put(Keywords.EMBEDDED, true);
                    default -> typed(type);
                });
    }

    private ObjectNode object(int depth) {
        ObjectNode object = typed("object");
        for (String name : List.of("a", "b", "c")) {
            if (name.equals("a") || values.chance(60)) {
                object.withObject("/properties").set(name, node(depth));
            }
        }
        return values.chance(12) ? object.put(Keywords.MAP_TYPE, "atomic") : object;
    }

    private ObjectNode keyed(int depth) {
        ObjectNode item = object(depth);
        item.putArray("required").add("id");
        item.withObject("/properties").set("id", typed(values.chance(50) ? "string" : "integer"));
        ObjectNode list = typed("array").put(Keywords.LIST_TYPE, "map").set("items", item);
        ArrayNode keys = list.putArray(Keywords.LIST_KEYS).add("id");
        if (values.chance(50)) {
            item.withObject("/properties").set("group", typed("integer").put("default", 1));
            keys.add("group");
        }
        return list;
    }

    private ObjectNode decorated(ObjectNode node) {
        String type = Trees.text(node, "type");
        if (values.chance(15)) {
            node.put("nullable", true);
        }
        if ((type.equals("object") || type.equals("array")) && values.chance(15)) {
            node.put(Keywords.PRESERVES, true);
        }
        if (values.chance(25)) {
            node.setAll(values.pick(Trees.objects(RESTRICTIONS, type)).deepCopy());
        } else if (values.chance(25) && !node.has(Keywords.EMBEDDED)) {
            node.set(
                    "default",
                    type.equals("object")
                            ? Trees.object()
                            : type.equals("array") ? Trees.array() : values.of(node, 0));
        }
        return node;
    }

    /** The same fields without restrictions, so that it stores what the original refuses. */
    private static ObjectNode loosened(ObjectNode schema) {
        ObjectNode copy = schema.deepCopy();
        for (ObjectNode node : nodes(copy)) {
            if (!node.path("properties").has("id")) {
                RESTRICTIONS
                        .path(Trees.text(node, "type"))
                        .forEach(each -> node.remove(each.propertyNames()));
            }
        }
        return copy;
    }

    ObjectNode faulty(ObjectNode schema) {
        ObjectNode copy = schema.deepCopy();
        values.pick(nodes(copy)).setAll(values.pick(Trees.objects(FAULTS)));
        return copy;
    }

    private static List<ObjectNode> nodes(JsonNode schema) {
        List<ObjectNode> nodes = new ArrayList<>();
        if (schema instanceof ObjectNode node) {
            nodes.add(node);
            for (String keyword : List.of("items", Keywords.ADDITIONAL, "not")) {
                nodes.addAll(nodes(node.path(keyword)));
            }
            for (String keyword : List.of("properties", "anyOf", "oneOf", "allOf")) {
                node.path(keyword).forEach(each -> nodes.addAll(nodes(each)));
            }
        }
        return nodes;
    }

    /** A JSONPath into values of the schema, whose first result doesn't depend on a map's order. */
    private String path(JsonNode schema) {
        if (schema.has("items") && values.chance(85)) {
            List<String> steps =
                    List.of(
                            "[0]",
                            "[1]",
                            "[-1]",
                            "[*]",
                            "[-1:]",
                            "[1:]",
                            "[:2]",
                            "[1,0]",
                            "[?(@.a)]",
                            "[?(@.id>1)]",
                            "[?(@.id=='a')]",
                            "[?(@!='a')]");
            return values.pick(steps) + path(schema.path("items"));
        }
        if (!schema.has("properties") || values.chance(15)) {
            return "";
        }
        String name = values.pick(List.copyOf(schema.path("properties").propertyNames()));
        return values.pick(List.of("." + name, "['" + name + "']", "['z','" + name + "']"))
                + path(schema.path("properties").path(name));
    }

    private static ObjectNode typed(String type) {
        return Trees.object().put("type", type);
    }

    private static ObjectNode schema(String text) {
        return (ObjectNode) RandomValues.json(text);
    }
}
