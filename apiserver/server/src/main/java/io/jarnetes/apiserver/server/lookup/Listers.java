package io.jarnetes.apiserver.server.lookup;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * What admission, authorization and authentication may read of the cluster. The trees are shared
 * and must not be changed.
 */
public interface Listers {

    /**
     * One object from the cache; may lag behind etcd by milliseconds.
     *
     * @param group empty for core
     * @param namespace empty for cluster-scoped resources
     */
    Optional<ObjectNode> get(String group, String resource, String namespace, String name);

    /** One object as etcd has it now. For decisions that must not lag: a namespace just made. */
    Optional<ObjectNode> live(String group, String resource, String namespace, String name);

    /**
     * All objects of a resource from the cache.
     *
     * @param namespace empty for all namespaces
     */
    List<ObjectNode> list(String group, String resource, String namespace);

    /** Waits until the cache of a resource has everything that was written before. */
    void catchUp(String group, String resource, String namespace);

    /** One object from the cache, or from etcd if the cache doesn't have it. */
    default Optional<ObjectNode> find(
            String group, String resource, String namespace, String name) {
        return get(group, resource, namespace, name)
                .or(() -> live(group, resource, namespace, name));
    }

    /**
     * An object of the core group, as etcd has it now.
     *
     * @throws ApiException NotFound
     */
    default ObjectNode existing(String resource, String namespace, String name) {
        return live("", resource, namespace, name)
                .orElseThrow(() -> ApiException.notFound(new GroupResource("", resource), name));
    }

    /**
     * @throws ApiException NotFound if the namespace doesn't exist
     */
    default ObjectNode namespace(String name) {
        return find("", "namespaces", "", name)
                .orElseThrow(
                        () -> ApiException.notFound(new GroupResource("", "namespaces"), name));
    }
}
