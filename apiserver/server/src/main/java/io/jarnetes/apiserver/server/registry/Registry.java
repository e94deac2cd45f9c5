package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupResource;
import java.util.Optional;

/** Finds the store of a resource. Resources can come and go (CustomResourceDefinitions). */
public interface Registry {

    /**
     * @param subresource such as {@code status}; empty for the resource itself
     */
    Optional<Store> find(GroupResource resource, String subresource);

    /** The same, for callers that know that the store exists. */
    default Store store(String group, String resource) {
        GroupResource name = new GroupResource(group, resource);
        return find(name, "")
                .orElseThrow(() -> new IllegalArgumentException("no store for " + name));
    }

    /** Adds or replaces a store; {@code subresource} as in {@link #find}. */
    void register(GroupResource resource, String subresource, Store store);

    /** Puts a guard before a store, if the resource is served. */
    default void guard(GroupResource resource, String subresource, WriteGuard guard) {
        find(resource, subresource)
                .ifPresent(
                        store -> register(resource, subresource, new GuardedStore(store, guard)));
    }

    /** Removes a resource with its subresources. */
    void unregister(GroupResource resource);
}
