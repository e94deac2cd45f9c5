package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import tools.jackson.databind.node.ObjectNode;

/** Records managed fields in reviews, which are never stored and exist only in their responses. */
public final class ManagedFieldsStore implements Store {

    private final Store store;
    private final String subresource;
    private final Environment environment;

    /**
     * @param subresource empty for none
     */
    public ManagedFieldsStore(Store store, String subresource, Environment environment) {
        this.store = store;
        this.subresource = subresource;
        this.environment = environment;
    }

    @Override
    public GroupResource resource() {
        return store.resource();
    }

    @Override
    public ObjectNode create(
            RequestContext context, String name, ObjectNode object, AdmissionHook admission) {
        // A TokenRequest's UID is a precondition.
        if (subresource.isEmpty()) {
            SentMetadata.wipeSystemFields(object);
            SentMetadata.matchNamespace(context.namespace(), object);
        }
        if (!context.fieldManager().isEmpty()) {
            environment
                    .fieldManager()
                    .noteUpdate(
                            GroupVersionKind.of(object),
                            object,
                            null,
                            context.fieldManager(),
                            subresource,
                            environment.now());
        }
        return store.create(context, name, object, admission);
    }
}
