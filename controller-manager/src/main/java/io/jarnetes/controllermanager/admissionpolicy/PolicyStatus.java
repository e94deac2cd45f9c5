package io.jarnetes.controllermanager.admissionpolicy;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records in a policy's status that its generation was observed. The apiserver compiled the
 * expressions when the policy was written. Our API server also checks their types when this write
 * arrives, and adds the warnings to it.
 */
public final class PolicyStatus {

    private PolicyStatus() {}

    public static Controller start(ControllerContext context) {
        ApiClient client = context.client("validatingadmissionpolicy-status-controller");
        Informer policies = context.informer(Resource.VALIDATING_ADMISSION_POLICIES);
        return new Keyed(
                        context,
                        "validatingadmissionpolicy-status",
                        Tunable.POLICY_STATUS_SYNCS,
                        key -> policies.get(key).ifPresent(policy -> write(client, policy)))
                .watch(policies)
                .start();
    }

    private static void write(ApiClient client, KubeObject policy) {
        if (policy.observedGeneration() == policy.generation()) {
            return;
        }
        ObjectNode tree = policy.copy();
        ObjectNode status = tree.withObjectProperty("status");
        status.put("observedGeneration", policy.generation());
        status.set("typeChecking", Trees.object());
        client.update(Resource.VALIDATING_ADMISSION_POLICIES, tree, "status");
    }
}
