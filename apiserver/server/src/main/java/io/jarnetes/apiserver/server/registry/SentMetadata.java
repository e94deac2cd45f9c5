package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Corrects the metadata that a client has sent, before admission sees it. */
public final class SentMetadata {

    private static final String OTHER_NAMESPACE =
            "the namespace of the provided object does not match the namespace sent on the request";

    private SentMetadata() {}

    /**
     * Matches the object's namespace with that of the request.
     *
     * @param wanted empty for a cluster-scoped object, which has none
     */
    public static void matchNamespace(String wanted, ObjectNode object) {
        String given = Meta.namespace(object);
        if (wanted.isEmpty()) {
            Meta.of(object).remove("namespace");
        } else if (given.isEmpty()) {
            Meta.of(object).put("namespace", wanted);
        } else if (!given.equals(wanted)) {
            throw ApiException.badRequest(OTHER_NAMESPACE);
        }
    }

    /** Removes the fields that only the server may set in a new object. */
    public static void wipeSystemFields(ObjectNode object) {
        Meta.of(object)
                .remove(
                        List.of(
                                "creationTimestamp",
                                "uid",
                                "deletionTimestamp",
                                "deletionGracePeriodSeconds",
                                "selfLink"));
    }
}
