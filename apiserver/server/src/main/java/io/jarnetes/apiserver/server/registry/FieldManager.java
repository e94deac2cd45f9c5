package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Maintains {@code metadata.managedFields}: which manager has set which field. */
@FunctionalInterface
public interface FieldManager {

    /**
     * Records an Update in {@code object}'s managedFields.
     *
     * @param kind in the version in which the manager wrote, which names its fields
     * @param old the stored object, null for a create
     * @param manager the name of the writer
     * @param subresource empty for the object itself
     * @param now RFC 3339, whole seconds
     */
    void noteUpdate(
            GroupVersionKind kind,
            ObjectNode object,
            @Nullable ObjectNode old,
            String manager,
            String subresource,
            String now);
}
