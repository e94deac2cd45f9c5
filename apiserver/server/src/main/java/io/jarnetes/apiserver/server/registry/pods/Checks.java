package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks that several rules share; {@code at} is the path of the object that has the field. */
final class Checks {

    static final String NEGATIVE = "must be greater than or equal to 0";

    private Checks() {}

    static void oneOf(
            JsonNode object, String at, String field, List<String> values, FieldErrors errors) {
        String value = Trees.text(object, field);
        if (value.isEmpty()) {
            errors.required(at + "." + field, "");
        } else {
            supported(object, at, field, values, errors);
        }
    }

    /** Like {@link #oneOf}, for a field that may be missing. */
    static void supported(
            JsonNode object, String at, String field, List<String> values, FieldErrors errors) {
        String value = Trees.text(object, field);
        if (Trees.present(object, field) && !values.contains(value)) {
            errors.notSupported(at + "." + field, value, values);
        }
    }

    static void required(JsonNode object, String at, String field, FieldErrors errors) {
        if (Trees.text(object, field).isEmpty()) {
            errors.required(at + "." + field, "");
        }
    }

    static void nonNegative(JsonNode object, String at, String field, FieldErrors errors) {
        long value = object.path(field).asLong(0);
        if (value < 0) {
            errors.invalid(at + "." + field, value, NEGATIVE);
        }
    }

    /** The numeric ID of a user or group. */
    static void id(JsonNode object, String at, String field, FieldErrors errors) {
        if (Trees.present(object, field)) {
            id(object.path(field), at + "." + field, errors);
        }
    }

    static void id(JsonNode value, String at, FieldErrors errors) {
        long id = value.asLong(0);
        if (id < 0 || id > Integer.MAX_VALUE) {
            errors.invalid(at, id, NameRules.range(0, Integer.MAX_VALUE));
        }
    }

    /** A port by number or name. */
    static void port(JsonNode port, String at, FieldErrors errors) {
        if (port.isString()) {
            errors.invalid(at, port, NameRules.portName(port.asString("")));
        } else {
            long number = port.asLong(0);
            errors.invalid(at, number, NameRules.portNumber(number));
        }
    }

    /** All containers of a pod's spec, init containers first. */
    static List<Field> containers(Field spec) {
        List<Field> all = new ArrayList<>(spec.at("initContainers").items());
        all.addAll(spec.at("containers").items());
        all.addAll(spec.at("ephemeralContainers").items());
        return all;
    }

    /** The item of a list with this name; a missing node if there is none. */
    static JsonNode named(JsonNode list, String name) {
        for (JsonNode each : list) {
            if (Trees.text(each, "name").equals(name)) {
                return each;
            }
        }
        return list.path(-1);
    }
}
