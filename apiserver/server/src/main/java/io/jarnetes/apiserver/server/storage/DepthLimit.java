package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.yaml.Nesting;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Keeps objects out of etcd that are nested too deeply. Requests have that limit too, but patches,
 * defaults, webhooks and managed fields add levels to what was sent.
 */
final class DepthLimit {

    private DepthLimit() {}

    /**
     * @param before if that is too deep already, the object can still be changed and deleted
     * @throws StorageException INVALID
     */
    static void check(JsonNode object, @Nullable StoredObject before) {
        int depth = depth(object);
        if (depth > Nesting.MAX_DEPTH && (before == null || depth > depth(before.tree()))) {
            throw new StorageException(
                    StorageException.Kind.INVALID,
                    "the resulting object, with its managed fields, exceeded max depth of "
                            + Nesting.MAX_DEPTH);
        }
    }

    private static int depth(JsonNode node) {
        if (!node.isContainer()) {
            return 0;
        }
        int below = 0;
        for (JsonNode child : node) {
            below = Math.max(below, depth(child));
        }
        return below + 1;
    }
}
