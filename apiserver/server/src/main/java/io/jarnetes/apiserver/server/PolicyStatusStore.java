package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.policies.TypeChecker;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.registry.Updated;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The status of ValidatingAdmissionPolicies. Upstream's controller manager checks a policy's types
 * and writes the warnings here. Ours has no compiler for CEL and writes an empty result, which this
 * store completes. Where upstream's controller has found nothing, neither does this.
 */
record PolicyStatusStore(Store status, TypeChecker checker) implements Store {

    @Override
    public GroupResource resource() {
        return status.resource();
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        return status.get(context, name, resourceVersion);
    }

    @Override
    public Updated update(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission) {
        UpdateFunction completed =
                current -> {
                    JsonNode before = current == null ? Trees.object() : current.deepCopy();
                    return complete(before, change.apply(current));
                };
        UpdateFunction same = change.replaces() ? UpdateFunction.replacing(completed) : completed;
        return status.update(context, name, same, mayCreate, admission);
    }

    /** Checks the types in the write that first marks the policy's generation as observed. */
    private ObjectNode complete(JsonNode before, ObjectNode after) {
        long generation = Trees.number(before, 0, "metadata", "generation");
        if (observed(before) != generation
                && observed(after) == generation
                && after.at("/status/typeChecking") instanceof ObjectNode result
                && result.isEmpty()) {
            result.setAll(checker.check(before.path("spec")));
        }
        return after;
    }

    private static long observed(JsonNode policy) {
        return Trees.number(policy, 0, "status", "observedGeneration");
    }
}
