package io.jarnetes.apiserver.server.registry.declaration;

import io.jarnetes.apiserver.server.registry.validation.Field;

/** A check that needs the code which serves custom resources. */
@FunctionalInterface
public interface SchemaCheck {

    /** For servers without custom resources. */
    SchemaCheck NONE = _ -> {};

    /** Checks the schema of a whole resource. */
    void check(Field schema);
}
