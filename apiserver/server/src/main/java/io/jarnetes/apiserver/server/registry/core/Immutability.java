package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The {@code immutable} field of ConfigMaps and Secrets. */
final class Immutability {

    private static final String MESSAGE = "field is immutable when `immutable` is set";

    private Immutability() {}

    static void check(ObjectNode object, ObjectNode old, List<String> fields, FieldErrors errors) {
        if (!old.path("immutable").asBoolean(false)) {
            return;
        }
        if (!object.path("immutable").asBoolean(false)) {
            errors.forbidden("immutable", MESSAGE);
        }
        for (String field : fields) {
            // Upstream compares these exactly, so an empty map differs from none.
            if (!object.path(field).equals(old.path(field))) {
                errors.forbidden(field, MESSAGE);
            }
        }
    }
}
