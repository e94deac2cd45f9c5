package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** What the tracking of managers has to know about kinds and their versions. */
public interface ManagedKinds {

    /** Null if the kind doesn't exist in that version. */
    @Nullable Shape shape(GroupVersionKind kind);

    /**
     * The fields that a write can't change, and so neither owns nor takes from others, such as
     * {@code status} or {@code metadata.labels}.
     *
     * @param subresource empty for the object itself
     */
    List<String> ignored(GroupVersionKind kind, String subresource);

    /** Converts a copy of the object to another version. */
    ObjectNode convert(ObjectNode object, GroupVersionKind to);
}
