package io.jarnetes.apiserver.server.storage.codec;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Converts objects between the versions of their kind. */
@FunctionalInterface
public interface VersionConverter {

    /** For kinds that are the same in all versions: only {@code apiVersion} changes. */
    VersionConverter SAME_SHAPE =
            (object, to) -> {
                object.put("kind", to.kind());
                object.put("apiVersion", to.apiVersion());
                return object;
            };

    /**
     * @param object may be changed, and may be returned
     */
    ObjectNode convert(ObjectNode object, GroupVersionKind to);

    /**
     * Converts several objects of one kind, in their order. Converters that call a webhook need
     * only one call for them.
     */
    default List<ObjectNode> convert(List<ObjectNode> objects, GroupVersionKind to) {
        return objects.stream().map(object -> convert(object, to)).toList();
    }

    /** Converts an object that is about to be written to etcd, and may change it. */
    default ObjectNode toStored(ObjectNode object, GroupVersionKind stored) {
        return convert(object, stored);
    }
}
