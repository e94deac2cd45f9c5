package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/** Checks the keywords of a schema, each by itself and with its neighbours. */
final class SchemaKeywords {

    private static final List<String> TYPES =
            List.of("array", "boolean", "integer", "number", "object", "string");
    private static final List<String> MAP_TYPES = List.of("atomic", "granular");

    /** Keywords of OpenAPI that definitions may not use; references could be circular. */
    private static final List<String> UNSUPPORTED =
            List.of(
                    "id",
                    "additionalItems",
                    "patternProperties",
                    "definitions",
                    "dependencies",
                    "$ref");

    private static final Map<String, String> METADATA_STEPS =
            Keywords.TYPE_AND_METADATA.stream()
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    name -> ".properties[" + name + "]", name -> name));

    private final FieldErrors errors = new FieldErrors();
    private final String root;
    private boolean readable = true;
    private boolean namesDialect;

    /**
     * @param inMetadata whether the node belongs to the type or metadata of an object
     * @param noDefaults where the node is, if defaults aren't allowed there; otherwise empty
     */
    private record Place(String path, boolean inMetadata, String noDefaults) {}

    /** Checks the schema of a resource. */
    SchemaKeywords(JsonNode schema, String at) {
        root = at;
        visit(schema, new Place(at, false, ""));
        if (namesDialect && errors.isEmpty()) {
            errors.invalid(at, "", "OpenAPIV3Schema 'schema' is not supported");
        }
    }

    List<FieldError> errors() {
        return errors.all();
    }

    /** False if it has keywords for which the other checks have no meaning. */
    boolean readable() {
        return readable && !namesDialect;
    }

    private void visit(JsonNode schema, Place place) {
        String at = place.path;
        typeAndDefault(schema, place);
        unsupported(schema, at);
        JsonNode additional = schema.path(Keywords.ADDITIONAL);
        if (Keywords.has(schema, "properties")
                && (additional.isObject() || additional.equals(BooleanNode.FALSE))) {
            errors.forbidden(
                    at + ".additionalProperties",
                    "additionalProperties and properties are mutual exclusive");
        }
        for (Map.Entry<String, JsonNode> each : Keywords.nested(schema).entrySet()) {
            visit(each.getValue(), below(schema, place, each.getKey()));
        }
        if (schema.path(Keywords.PRESERVES).equals(BooleanNode.FALSE)) {
            errors.invalid(at + "." + Keywords.PRESERVES, false, "must be true or undefined");
            readable = false;
        }
        mapType(schema, at);
        new ListKeywords(schema, at, errors).check();
        RuleTexts.check(schema, at, errors);
    }

    private Place below(JsonNode schema, Place place, String step) {
        String path = place.path + step;
        String field = METADATA_STEPS.get(step);
        if (field != null && place.path.equals(root)) {
            return new Place(path, true, "in top-level " + field);
        }
        if (place.inMetadata && step.equals(".additionalProperties")) {
            return new Place(path, true, "inside additionalProperties applying to object metadata");
        }
        boolean enters = field != null && Keywords.has(schema, Keywords.EMBEDDED);
        return new Place(path, place.inMetadata || enters, place.noDefaults);
    }

    private void typeAndDefault(JsonNode schema, Place place) {
        String type = Trees.text(schema, "type");
        if (!type.isEmpty() && !TYPES.contains(type)) {
            errors.notSupported(place.path + ".type", type, TYPES);
        }
        if (!place.noDefaults.isEmpty() && Keywords.has(schema, "default")) {
            errors.forbidden(place.path + ".default", "must not be set " + place.noDefaults);
        }
        if (type.equals("null")) {
            errors.forbidden(
                    place.path + ".type",
                    "type cannot be set to null, use nullable as an alternative");
        }
        if (place.inMetadata && Keywords.has(schema, Keywords.EMBEDDED)) {
            errors.forbidden(
                    place.path + "." + Keywords.EMBEDDED,
                    "must not be used inside of resource meta");
        }
    }

    private void unsupported(JsonNode schema, String at) {
        namesDialect |= Keywords.has(schema, "$schema");
        for (String name : UNSUPPORTED) {
            if (Keywords.has(schema, name)) {
                errors.forbidden(at + "." + name, name + " is not supported");
                readable = false;
            }
        }
        if (schema.path("items").has(0)) {
            errors.forbidden(at + ".items", "items must be a schema object and not an array");
            readable = false;
        }
        if (Keywords.has(schema, "uniqueItems")) {
            errors.forbidden(
                    at + ".uniqueItems",
                    "uniqueItems cannot be set to true since the runtime complexity becomes"
                            + " quadratic");
        }
    }

    private void mapType(JsonNode schema, String at) {
        if (Keywords.has(schema, Keywords.MAP_TYPE)) {
            Keywords.require(
                    schema, "type", "object", Keywords.MAP_TYPE + " is specified", at, errors);
            String type = Trees.text(schema, Keywords.MAP_TYPE);
            if (!MAP_TYPES.contains(type)) {
                errors.notSupported(at + "." + Keywords.MAP_TYPE, type, MAP_TYPES);
            }
        }
    }
}
