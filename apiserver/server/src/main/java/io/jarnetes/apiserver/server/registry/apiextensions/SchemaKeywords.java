package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
                                    name -> "properties[" + name + "]", name -> name));

    private final FieldErrors errors = new FieldErrors();
    private final Field root;
    private boolean readable = true;
    private boolean namesDialect;

    /**
     * @param inMetadata whether the node belongs to the type or metadata of an object
     * @param noDefaults where the node is, if defaults aren't allowed there; otherwise empty
     */
    private record Place(Field schema, boolean inMetadata, String noDefaults) {}

    /** Checks the schema of a resource. */
    SchemaKeywords(Field schema) {
        root = new Field(schema.value(), schema.path(), errors);
        visit(new Place(root, false, ""));
        if (namesDialect && errors.isEmpty()) {
            root.invalid("", "OpenAPIV3Schema 'schema' is not supported");
        }
    }

    List<FieldError> errors() {
        return errors.all();
    }

    /** False if it has keywords for which the other checks have no meaning. */
    boolean readable() {
        return readable && !namesDialect;
    }

    private void visit(Place place) {
        Field schema = place.schema;
        typeAndDefault(schema, place);
        unsupported(schema);
        Field additional = schema.at(Keywords.ADDITIONAL);
        if (Keywords.has(schema, "properties")
                && (additional.value().isObject() || additional.turnedOff())) {
            additional.forbidden("additionalProperties and properties are mutual exclusive");
        }
        for (Map.Entry<String, Field> each : Keywords.nested(schema).entrySet()) {
            visit(below(place, each.getKey(), each.getValue()));
        }
        if (schema.at(Keywords.PRESERVES).turnedOff()) {
            schema.at(Keywords.PRESERVES).invalid("must be true or undefined");
            readable = false;
        }
        if (Keywords.has(schema, Keywords.MAP_TYPE)) {
            Keywords.require(schema.at("type"), "object", Keywords.MAP_TYPE + " is specified");
            schema.at(Keywords.MAP_TYPE).alwaysOneOf(MAP_TYPES);
        }
        new ListKeywords(schema).check();
        RuleTexts.check(schema);
    }

    private Place below(Place place, String step, Field part) {
        String field = METADATA_STEPS.get(step);
        if (field != null && place.schema.equals(root)) {
            return new Place(part, true, "in top-level " + field);
        }
        if (place.inMetadata && step.equals(Keywords.ADDITIONAL)) {
            return new Place(part, true, "inside additionalProperties applying to object metadata");
        }
        boolean enters = field != null && Keywords.has(place.schema, Keywords.EMBEDDED);
        return new Place(part, place.inMetadata || enters, place.noDefaults);
    }

    private static void typeAndDefault(Field schema, Place place) {
        Field type = schema.at("type");
        if (!type.empty()) {
            type.alwaysOneOf(TYPES);
        }
        if (!place.noDefaults.isEmpty()) {
            schema.at("default").forbiddenIfSet("must not be set " + place.noDefaults);
        }
        if (type.text().equals("null")) {
            type.forbidden("type cannot be set to null, use nullable as an alternative");
        }
        if (place.inMetadata && Keywords.has(schema, Keywords.EMBEDDED)) {
            schema.at(Keywords.EMBEDDED).forbidden("must not be used inside of resource meta");
        }
    }

    private void unsupported(Field schema) {
        namesDialect |= Keywords.has(schema, "$schema");
        for (String name : UNSUPPORTED) {
            if (Keywords.has(schema, name)) {
                schema.at(name).forbidden(name + " is not supported");
                readable = false;
            }
        }
        if (schema.at("items").value().has(0)) {
            schema.at("items").forbidden("items must be a schema object and not an array");
            readable = false;
        }
        if (Keywords.has(schema, "uniqueItems")) {
            schema.at("uniqueItems")
                    .forbidden(
                            "uniqueItems cannot be set to true since the runtime complexity becomes"
                                    + " quadratic");
        }
    }
}
