package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes the new object from the stored one; called again if somebody else has written meanwhile.
 */
@FunctionalInterface
public interface UpdateFunction {

    /**
     * @param current a copy of the stored object; null if there is none and the store may create it
     * @return the object to be stored; may be {@code current} itself, changed
     * @throws ApiException to give up
     */
    ObjectNode apply(@Nullable ObjectNode current);

    /**
     * Whether the client sent the new state as a whole, so that its UID says which object it means.
     */
    default boolean replaces() {
        return false;
    }

    /** Replaces the stored object by the one that {@code made} returns. */
    static UpdateFunction replacing(UpdateFunction made) {
        return new UpdateFunction() {
            @Override
            public ObjectNode apply(@Nullable ObjectNode current) {
                return made.apply(current);
            }

            @Override
            public boolean replaces() {
                return true;
            }
        };
    }
}
