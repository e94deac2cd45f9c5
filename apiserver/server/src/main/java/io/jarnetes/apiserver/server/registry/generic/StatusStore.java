package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.registry.Updated;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * A subresource that writes some parts of the object and leaves the others as they are: {@code
 * status}, {@code finalize}, {@code approval}.
 */
public final class StatusStore implements Store {

    /** Restores the fields of the new object that the subresource may not change. */
    @FunctionalInterface
    public interface Restriction {
        void apply(RequestContext context, ObjectNode object, ObjectNode old);
    }

    private static final Set<String> NOT_BODY = Set.of("kind", "apiVersion", "metadata", "status");

    private final GenericStore store;
    private final String subresource;
    private final Restriction restriction;
    private final UpdateRules rules;

    /** A subresource that is validated as a change of the status. */
    public StatusStore(GenericStore store, String subresource, Restriction restriction) {
        this(store, subresource, restriction, store.strategy()::validateStatusUpdate);
    }

    public StatusStore(
            GenericStore store, String subresource, Restriction restriction, UpdateRules rules) {
        this.store = store;
        this.subresource = subresource;
        this.restriction = restriction;
        this.rules = rules;
    }

    /**
     * The subresource {@code status}, which changes only the status and the metadata.
     *
     * @param kept the metadata that it can't change either, such as {@code metadata.labels}
     */
    public static StatusStore status(GenericStore store, List<String> kept) {
        return new StatusStore(
                store,
                "status",
                (context, object, old) -> {
                    keepBody(object, old);
                    for (String path : kept) {
                        if (path.equals("metadata")) {
                            keepMetadata(object, old);
                        } else {
                            Meta.copyField(
                                    Meta.of(old),
                                    Meta.of(object),
                                    path.substring("metadata.".length()));
                        }
                    }
                    store.strategy().prepareForStatusUpdate(context, object, old);
                });
    }

    /** Restores all but the status and the record of who wrote it. */
    public static void onlyStatus(RequestContext context, ObjectNode object, ObjectNode old) {
        keepBody(object, old);
        Meta.of(object)
                .retain("managedFields")
                .setAll(Meta.of(old).deepCopy().remove(List.of("managedFields")));
    }

    /** Restores the metadata that users write. */
    public static void keepMetadata(ObjectNode object, ObjectNode old) {
        for (String field :
                List.of(
                        "labels",
                        "annotations",
                        "finalizers",
                        "ownerReferences",
                        "selfLink",
                        "deletionTimestamp")) {
            Meta.copyField(Meta.of(old), Meta.of(object), field);
        }
    }

    /** Restores all fields except metadata and status. */
    private static void keepBody(ObjectNode object, ObjectNode old) {
        List<String> names = new ArrayList<>(object.propertyNames());
        names.stream().filter(name -> !NOT_BODY.contains(name)).forEach(object::remove);
        for (String name : old.propertyNames()) {
            if (!NOT_BODY.contains(name)) {
                Meta.copyField(old, object, name);
            }
        }
    }

    @Override
    public GroupResource resource() {
        return store.resource();
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        return store.get(context, name, resourceVersion);
    }

    @Override
    public Updated update(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission) {
        return store.updateWith(context, name, change, false, admission, this::before, subresource);
    }

    private void before(RequestContext context, ObjectNode object, ObjectNode old) {
        Meta.copyField(Meta.of(old), Meta.of(object), "generation");
        restriction.apply(context, object, old);
        store.info().traits().disabled().drop(object, old);
        store.preparation().finishUpdate(context, object, old, rules);
        store.preparation().restoreDefaults(object);
        if (subresource.equals("status")) {
            store.strategy().statusWarnings(object).forEach(context.warnings());
        }
    }
}
