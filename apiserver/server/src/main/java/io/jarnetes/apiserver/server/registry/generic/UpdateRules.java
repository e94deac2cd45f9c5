package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.PodAllowances;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The validation of an update through a resource or one of its subresources. */
@FunctionalInterface
public interface UpdateRules {

    void validate(Field object, ObjectNode old);

    /**
     * These rules without the errors that the stored object has, too. Rules get stricter over time,
     * and an object from before must still be able to lose its finalizers, or to be repaired.
     * Upstream tolerates old errors only for some rules. Errors that come from the server's flags,
     * such as {@code --allow-privileged=false}, always count.
     */
    default UpdateRules onlyNewErrors() {
        return (object, old) -> {
            FieldErrors errors = object.errors();
            FieldErrors found = new FieldErrors();
            validate(Field.of(object.value(), found), old);
            found.warnings().forEach(errors::warn);
            if (found.isEmpty()) {
                return;
            }
            FieldErrors stored = new FieldErrors();
            validate(Field.of(old, stored), old);
            List<FieldError> excused =
                    stored.all().stream()
                            .filter(error -> !error.detail().endsWith(Field.BY_POLICY))
                            .toList();
            FieldErrors.added(found.all(), excused).stream()
                    .filter(error -> !PodAllowances.excuse(error, old))
                    .forEach(errors::add);
        };
    }
}
