package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.GoText;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the values that the scale subresource reads: they must have its types, whatever the schema
 * allows.
 */
final class ScaleValues {

    private ScaleValues() {}

    /** Checks the two numbers and the selector. */
    static void validate(ObjectNode object, CustomVersion.Scale scale, FieldErrors errors) {
        replicas(object, scale.specReplicas(), errors);
        status(object, scale, errors);
    }

    /** Checks the fields in the status. */
    static void status(ObjectNode object, CustomVersion.Scale scale, FieldErrors errors) {
        replicas(object, scale.statusReplicas(), errors);
        String selector = scale.selector();
        if (!selector.isEmpty()) {
            JsonNode found = find(object, selector, "", errors);
            if (found != null && !found.isString()) {
                errors.invalid(selector, "", mismatch(selector, found, "string"));
            }
        }
    }

    private static void replicas(ObjectNode object, String path, FieldErrors errors) {
        JsonNode found = find(object, path, 0, errors);
        if (found == null) {
            return;
        }
        if (!found.isIntegralNumber()) {
            errors.invalid(path, 0, mismatch(path, found, "int64"));
        } else if (found.longValue() < 0) {
            errors.invalid(path, found, "should be a non-negative integer");
        } else if (found.longValue() > Integer.MAX_VALUE) {
            errors.invalid(path, found, "should be less than or equal to " + Integer.MAX_VALUE);
        }
    }

    /**
     * The value at a path; null if it is missing, or if a value on the way isn't an object, which
     * is an error.
     */
    private static @Nullable JsonNode find(
            ObjectNode object, String path, Object none, FieldErrors errors) {
        JsonNode at = object;
        StringBuilder walked = new StringBuilder();
        for (String name : CustomStores.names(path)) {
            walked.append('.').append(name);
            if (at.isNull()) {
                return null;
            }
            if (!at.isObject()) {
                errors.invalid(
                        path, none, mismatch(walked.toString(), at, "map[string]interface{}"));
                return null;
            }
            JsonNode next = at.get(name);
            if (next == null) {
                return null;
            }
            at = next;
        }
        return at;
    }

    private static String mismatch(String path, JsonNode found, String expected) {
        return path
                + " accessor error: "
                + GoText.of(found)
                + " is of the type "
                + GoText.typeName(found)
                + ", expected "
                + expected;
    }
}
