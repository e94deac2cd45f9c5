package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Applies a patch. */
@FunctionalInterface
public interface Patcher {

    /** The types of patches, named by the request's Content-Type. */
    enum Type {
        JSON_PATCH("application/json-patch+json"),
        MERGE("application/merge-patch+json"),
        STRATEGIC("application/strategic-merge-patch+json"),
        APPLY("application/apply-patch+yaml");

        private final String contentType;

        Type(String contentType) {
            this.contentType = contentType;
        }

        public String contentType() {
            return contentType;
        }
    }

    /**
     * @param object not decoded by its type yet
     * @param shown what upstream prints when that fails: the patched JSON, or the patch in Go's
     *     {@code %+v}
     * @param strictErrors duplicate fields of the patch, and unknown fields of its operations
     */
    record Patched(ObjectNode object, Supplier<String> shown, List<String> strictErrors) {
        public Patched {
            strictErrors = List.copyOf(strictErrors);
        }
    }

    /**
     * @param current in the definition's version; isn't changed
     * @throws io.jarnetes.apiserver.formats.errors.ApiException when the patch is malformed or
     *     doesn't fit the object
     */
    Patched patch(Type type, byte[] patch, ObjectNode current, ResourceDefinition definition);
}
