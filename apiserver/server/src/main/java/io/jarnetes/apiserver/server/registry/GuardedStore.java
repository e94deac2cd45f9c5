package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A store whose creates and updates must pass a {@link WriteGuard}. */
public record GuardedStore(Store store, WriteGuard guard) implements Store {

    @Override
    public GroupResource resource() {
        return store.resource();
    }

    @Override
    public ObjectNode create(
            RequestContext context, String name, ObjectNode object, AdmissionHook admission) {
        ObjectNode stored =
                store.create(context, name, object, guarded(context, "create", "", admission));
        created(context, stored);
        return stored;
    }

    @Override
    public Updated update(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission) {
        String verb = change.replaces() ? "update" : "patch";
        Updated updated =
                store.update(
                        context, name, change, mayCreate, guarded(context, verb, name, admission));
        if (updated.created()) {
            created(context, updated.object());
        }
        return updated;
    }

    private void created(RequestContext context, ObjectNode stored) {
        if (!context.dryRun()) {
            guard.afterCreation(context, stored);
        }
    }

    private AdmissionHook guarded(
            RequestContext context, String verb, String name, AdmissionHook admission) {
        return new AdmissionHook() {
            @Override
            public void mutate(ObjectNode object, @Nullable ObjectNode old) {
                admission.mutate(object, old);
                guard.afterMutation(write(object, old));
            }

            @Override
            public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
                guard.afterValidation(write(Objects.requireNonNull(object), old));
                admission.validate(object, old);
            }

            private WriteGuard.Write write(ObjectNode object, @Nullable ObjectNode old) {
                return new WriteGuard.Write(context, resource(), verb, name, object, old);
            }
        };
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        return store.get(context, name, resourceVersion);
    }

    @Override
    public Listing list(RequestContext context, ListOptions options) {
        return store.list(context, options);
    }

    @Override
    public ObjectWatch watch(RequestContext context, ListOptions options) {
        return store.watch(context, options);
    }

    @Override
    public Deletion delete(
            RequestContext context, String name, DeleteOptions options, AdmissionHook admission) {
        return store.delete(context, name, options, admission);
    }

    @Override
    public void deleteUnreadable(RequestContext context, String name) {
        store.deleteUnreadable(context, name);
    }

    @Override
    public Listing deleteCollection(
            RequestContext context,
            DeleteOptions options,
            ListOptions which,
            AdmissionHook admission) {
        return store.deleteCollection(context, options, which, admission);
    }
}
