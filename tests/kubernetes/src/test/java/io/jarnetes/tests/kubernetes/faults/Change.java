package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/**
 * A ConfigMap of the {@link Load} after a change, as a read or a watch shows it.
 *
 * @param value unique in a history, and empty after a deletion
 * @param revision its resourceVersion, which is etcd's revision
 */
record Change(String name, String uid, String value, long revision) {

    static Change of(JsonNode object) {
        return new Change(
                Trees.name(object),
                Trees.uid(object),
                Trees.text(object, "data", "value"),
                revisionOf(object));
    }

    /** Of an object or a list. */
    static long revisionOf(JsonNode tree) {
        return Long.parseLong(Trees.text(tree, "metadata", "resourceVersion"));
    }

    Change asDeletion(long at) {
        return new Change(name, uid, "", at);
    }

    boolean deletes() {
        return value.isEmpty();
    }
}
