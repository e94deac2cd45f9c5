package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Generates a CRD with two versions, one property at a time, and its custom resources. */
record RandomDefinitions(ExtremeValues values) {
    private static final String SPEC = "/schema/openAPIV3Schema/properties/spec";
    private static final String VERSION =
            """
            {"name":"%s","served":true,"storage":%s,
             "subresources":{"status":{},"scale":{"specReplicasPath":".spec.replicas",
                                                  "statusReplicasPath":".status.replicas"}},
             "schema":{"openAPIV3Schema":{"type":"object","properties":{
               "status":{"type":"object","x-kubernetes-preserve-unknown-fields":true},
               "spec":{"type":"object","properties":{"replicas":{"type":"integer","default":1}}}}}}}
            """;
    private static final List<String> COLUMNS =
            List.of("integer", "number", "string", "boolean", "date");

    static ObjectNode valid(String group) {
        return (ObjectNode)
                ExtremeValues.json(
                        """
                        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
                         "metadata":{"name":"things.%1$s"},"spec":{"group":"%1$s","scope":"Cluster",
                         "names":{"plural":"things","kind":"Thing"},"versions":[%2$s,%3$s]}}
                        """
                                .formatted(
                                        group,
                                        VERSION.formatted("v1", true),
                                        VERSION.formatted("v2", false)));
    }

    /** Adds a property to the spec, and a column for it. */
    void change(ObjectNode definition) {
        ObjectNode property = property(true);
        String name = "p" + definition.at("/spec/versions/0" + SPEC + "/properties").size();
        boolean selectable =
                values.oneIn(3)
                        && List.of("integer", "string").contains(Trees.text(property, "type"));
        for (ObjectNode version : Trees.objects(definition, "spec", "versions")) {
            version.withObject(SPEC + "/properties").set(name, property);
            Trees.children(version, "additionalPrinterColumns")
                    .addObject()
                    .put("name", name)
                    .put("type", values.any(COLUMNS))
                    .put(
                            "jsonPath",
                            ".spec."
                                    + name
                                    + values.any(List.of("", "", "", "[0]", ".*", "[?(@>1.5)]")));
            if (selectable) {
                Trees.children(version, "selectableFields")
                        .addObject()
                        .put("jsonPath", ".spec." + name);
            }
        }
    }

    private ObjectNode property(boolean outer) {
        ObjectNode schema = Trees.object();
        switch (values.random().nextInt(outer ? 9 : 6)) {
            case 0 ->
                    limit(
                            schema.put("type", "integer")
                                    .put("format", values.any(List.of("", "int32", "int64"))));
            case 1, 2 ->
                    limit(
                            schema.put("type", "number")
                                    .put("format", values.any(List.of("", "float", "double"))));
            case 3 ->
                    schema.put("type", "string")
                            .put(
                                    "format",
                                    values.any(List.of("", "date-time", "duration", "byte")));
            case 4 -> schema.put("x-kubernetes-int-or-string", true);
            case 5 -> schema.put("x-kubernetes-preserve-unknown-fields", true);
            case 6 -> schema.put("type", "object").set("additionalProperties", property(false));
            default -> {
                ObjectNode items = property(false);
                // Upstream can't apply to a set of lists or maps.
                boolean set = items.has("type") && values.oneIn(2);
                schema.put("type", "array")
                        .put("x-kubernetes-list-type", set ? "set" : "atomic")
                        .set("items", items);
            }
        }
        switch (values.random().nextInt(9)) {
            case 0, 1 -> {
                // Nobody checks the default of an int-or-string or for a set's duplicates, and a
                // bad one fails every object.
                if (!schema.toString().matches("(?s).*(int-or-string|\"set\").*")) {
                    schema.set("default", value(schema));
                }
            }
            case 2 -> schema.set("enum", Trees.array().add(value(schema)).add(value(schema)));
            case 3 -> schema.set("example", values.of(ScalarType.ANY));
            case 4 -> schema.set("description", values.of(ScalarType.STRING));
            case 5 ->
                    schema.set(
                            values.any(List.of("maxLength", "maxItems", "minProperties")),
                            values.of(ScalarType.INT64));
            case 6 ->
                    schema.putArray("x-kubernetes-validations")
                            .addObject()
                            .put(
                                    "rule",
                                    values.any(
                                            List.of(
                                                    "self == self",
                                                    "self + self != self",
                                                    "string(self) != ''")));
            default -> {}
        }
        return schema;
    }

    private void limit(ObjectNode schema) {
        schema.set(
                values.any(List.of("maximum", "maximum", "minimum", "multipleOf")),
                values.of(ScalarType.DOUBLE));
    }

    /** Sets one field of a custom resource to an extreme value of its type. */
    void change(ObjectNode object, ObjectNode definition) {
        if (values.oneIn(5)) {
            Trees.child(object, "status")
                    .set(values.any(List.of("a", "replicas")), values.of(ScalarType.ANY));
            return;
        }
        var property =
                values.any(
                        List.copyOf(
                                definition
                                        .at("/spec/versions/0" + SPEC + "/properties")
                                        .properties()));
        Trees.child(object, "spec").set(property.getKey(), value(property.getValue()));
    }

    private JsonNode value(JsonNode schema) {
        if (schema.has("enum")) {
            return values.any(Trees.items(schema, "enum"));
        }
        return switch (Trees.text(schema, "type")) {
            case "integer" -> values.of(ScalarType.INT64);
            case "number" -> values.of(ScalarType.DOUBLE);
            case "string" ->
                    values.of(
                            switch (Trees.text(schema, "format")) {
                                case "date-time" -> ScalarType.TIME;
                                case "duration" -> ScalarType.DURATION;
                                case "byte" -> ScalarType.BYTES;
                                default -> ScalarType.STRING;
                            });
            case "object" ->
                    Trees.object()
                            .set(
                                    values.of(ScalarType.STRING).stringValue(),
                                    value(schema.path("additionalProperties")));
            case "array" ->
                    Trees.array().add(value(schema.path("items"))).add(value(schema.path("items")));
            default ->
                    values.of(
                            schema.has("x-kubernetes-int-or-string")
                                    ? ScalarType.INT_OR_STRING
                                    : ScalarType.ANY);
        };
    }
}
