package io.jarnetes.apiserver.server.registry.declaration;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import tools.jackson.databind.JsonNode;

/** A check that needs the code which serves custom resources. */
@FunctionalInterface
public interface SchemaCheck {

    /** For servers without custom resources. */
    SchemaCheck NONE = (schema, at, errors) -> {};

    /**
     * @param schema of a whole resource
     * @param at its path in the definition
     */
    void check(JsonNode schema, String at, FieldErrors errors);
}
