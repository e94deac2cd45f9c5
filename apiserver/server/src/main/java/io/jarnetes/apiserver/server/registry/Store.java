package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * One resource or subresource. A method that is not overridden refuses with 405, so a virtual
 * resource (a review, a binding) implements only the methods that it has.
 *
 * <p>The namespace is in the context. For all expected failures, methods throw {@link
 * ApiException}.
 */
public interface Store {

    GroupResource resource();

    /**
     * @param name from the path, for subresources that are created on an object; otherwise empty
     * @param object belongs to the store from now on
     * @return the stored object, or the response of a virtual resource
     */
    default ObjectNode create(
            RequestContext context, String name, ObjectNode object, AdmissionHook admission) {
        throw ApiException.methodNotSupported(resource(), "create");
    }

    /**
     * @param resourceVersion empty for the newest state, {@code "0"} for any cached one, otherwise
     *     the oldest that is acceptable
     */
    default StoredObject get(RequestContext context, String name, String resourceVersion) {
        throw ApiException.methodNotSupported(resource(), "get");
    }

    /** The newest state of an object, for the server's own use; empty if there is none. */
    default Optional<ObjectNode> find(String namespace, String name) {
        try {
            return Optional.of(get(RequestContext.internal(namespace), name, "").tree());
        } catch (ApiException e) {
            if (!e.is("NotFound")) {
                throw e;
            }
            return Optional.empty();
        }
    }

    default Listing list(RequestContext context, ListOptions options) {
        throw ApiException.methodNotSupported(resource(), "list");
    }

    default ObjectWatch watch(RequestContext context, ListOptions options) {
        throw ApiException.methodNotSupported(resource(), "watch");
    }

    /**
     * Reads the object, lets {@code change} make the new one, and writes it. If somebody else has
     * written meanwhile, it tries again.
     *
     * @param mayCreate whether {@code change} is called with null if the object doesn't exist
     */
    default Updated update(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission) {
        throw ApiException.methodNotSupported(resource(), "update");
    }

    default Deletion delete(
            RequestContext context, String name, DeleteOptions options, AdmissionHook admission) {
        throw ApiException.methodNotSupported(resource(), "delete");
    }

    /**
     * Removes a value that can't be decrypted or decoded. Admission, finalizers and the kind's own
     * cleanup are skipped, because they need the object.
     *
     * @throws ApiException 409 if the object can be read
     */
    default void deleteUnreadable(RequestContext context, String name) {
        throw ApiException.methodNotSupported(resource(), "delete");
    }

    /** Deletes the objects that the options select, and returns them. */
    default Listing deleteCollection(
            RequestContext context,
            DeleteOptions options,
            ListOptions which,
            AdmissionHook admission) {
        throw ApiException.methodNotSupported(resource(), "deletecollection");
    }
}
