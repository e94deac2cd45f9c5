package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** The validation of an update through a resource or one of its subresources. */
@FunctionalInterface
public interface UpdateRules {

    void validate(ObjectNode object, ObjectNode old, FieldErrors errors);

    /**
     * These rules without the errors that the stored object has, too. Rules get stricter over time,
     * and an object from before must still be able to lose its finalizers, or to be repaired.
     * Errors that come from the server's flags always count.
     */
    default UpdateRules onlyNewErrors() {
        return (object, old, errors) -> {
            FieldErrors found = new FieldErrors();
            validate(object, old, found);
            found.warnings().forEach(errors::warn);
            if (found.isEmpty()) {
                return;
            }
            FieldErrors stored = new FieldErrors();
            validate(old, old, stored);
            Set<FieldError> known = new HashSet<>(stored.all());
            // It could stand for new errors.
            known.remove(FieldErrors.TOO_MANY);
            for (FieldError error : found.all()) {
                if (!known.contains(error) || error.detail().endsWith(Field.BY_POLICY)) {
                    errors.add(error);
                }
            }
        };
    }
}
