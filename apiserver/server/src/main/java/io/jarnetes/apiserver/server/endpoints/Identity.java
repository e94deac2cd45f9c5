package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that the object of an update, or the result of a patch, is the one that the path names.
 */
final class Identity {

    private Identity() {}

    /**
     * @throws ApiException 400 if it has another namespace or name, or no name
     */
    static void check(ResourceCall call, ObjectNode object) {
        String namespace = Meta.namespace(object);
        if (!call.namespace().isEmpty()
                && !namespace.isEmpty()
                && !namespace.equals(call.namespace())) {
            throw ApiException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the"
                            + " request");
        }
        String wanted = call.info().name();
        String name = Meta.name(object);
        if (name.isEmpty()) {
            throw ApiException.badRequest(
                    "the name of the object ("
                            + wanted
                            + " based on URL) was undeterminable: name must be provided");
        }
        if (!name.equals(wanted)) {
            throw ApiException.badRequest(
                    "the name of the object ("
                            + name
                            + ") does not match the name on the URL ("
                            + wanted
                            + ")");
        }
    }
}
