package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The interface through which a store calls admission. Whoever creates the hook binds operation,
 * resource, user and options. A store calls {@link #mutate} after setting defaults and {@link
 * #validate} just before it writes, again in each attempt of an update.
 */
public interface AdmissionHook {

    /** Admits everything unchanged; for the apiserver's own writes. */
    AdmissionHook NONE =
            new AdmissionHook() {
                @Override
                public void mutate(ObjectNode object, @Nullable ObjectNode old) {}

                @Override
                public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {}
            };

    /**
     * May change {@code object}.
     *
     * @param object the new object
     * @param old the stored object, null for a create
     * @throws ApiException when the write is refused
     */
    void mutate(ObjectNode object, @Nullable ObjectNode old);

    /**
     * @param object the new object, null for a delete
     * @param old the stored object, null for a create
     * @throws ApiException when the write is refused
     */
    void validate(@Nullable ObjectNode object, @Nullable ObjectNode old);
}
