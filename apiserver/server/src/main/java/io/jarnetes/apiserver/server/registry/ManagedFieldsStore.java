package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupResource;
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
        if (!context.fieldManager().isEmpty()) {
            environment
                    .fieldManager()
                    .noteUpdate(
                            object, null, context.fieldManager(), subresource, environment.now());
        }
        return store.create(context, name, object, admission);
    }
}
