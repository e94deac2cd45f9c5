package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks of a create or update that need more than the object: the user's rights, or other objects.
 * They refuse by throwing {@link ApiException}, and run again in each attempt.
 */
public interface WriteGuard {

    /**
     * One attempt to write.
     *
     * @param verb {@code create}, {@code update} or {@code patch}
     * @param name from the path; empty for a create
     * @param old null if the object is new
     */
    record Write(
            RequestContext context,
            GroupResource resource,
            String verb,
            String name,
            ObjectNode object,
            @Nullable ObjectNode old) {

        /** Refuses the object as invalid, unless there are no errors. */
        public void refuse(String kind, FieldErrors errors) {
            if (!errors.isEmpty()) {
                throw ApiException.invalid(resource.group(), kind, Meta.name(object), errors.all());
            }
        }
    }

    /** Sees the object as mutating admission has left it, before it is validated. */
    default void afterMutation(Write write) {}

    /** Sees the valid object that would be stored, before validating admission does. */
    default void afterValidation(Write write) {}

    /** Sees a new object that has been stored, before the client does. It is too late to refuse. */
    default void afterCreation(RequestContext context, ObjectNode stored) {}
}
