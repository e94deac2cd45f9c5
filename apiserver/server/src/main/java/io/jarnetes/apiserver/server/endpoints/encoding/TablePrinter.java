package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.printers.RowText;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Makes {@code meta.k8s.io/v1 Table}s. */
public interface TablePrinter {

    /** The content of a row's {@code object}. */
    enum IncludeObject {
        NONE,
        METADATA,
        OBJECT
    }

    /**
     * A Table with kind, apiVersion, columnDefinitions and rows; the caller adds the list metadata.
     *
     * @param objects in the definition's version
     */
    ObjectNode table(
            ResourceDefinition definition, List<ObjectNode> objects, IncludeObject include);

    /** Adds what only the Table of a list shows. */
    default void finishList(
            ResourceDefinition definition, List<ObjectNode> objects, ObjectNode table) {}

    /** Prints objects one by one, so that their rows can be kept. */
    interface Rows {

        RowText print(ObjectNode object);

        /** The time at which the table is made, for ages. */
        Instant now();
    }

    /** Null for kinds whose tables can only be made as a whole. */
    default @Nullable Rows rows(ResourceDefinition definition) {
        return null;
    }
}
