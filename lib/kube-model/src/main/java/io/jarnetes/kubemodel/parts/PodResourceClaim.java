package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** An item of a pod's {@code spec.resourceClaims}. */
public record PodResourceClaim(KubeObject pod, JsonNode tree) {

    /** The name by which the pod's containers refer to it. */
    public String name() {
        return Trees.text(tree, "name");
    }

    /** Empty if the pod names a ResourceClaim itself. */
    public String templateName() {
        return Trees.text(tree, "resourceClaimTemplateName");
    }

    /** The ResourceClaim's name; empty until one has been created from the template. */
    public String claimName() {
        return Trees.text(templateName().isEmpty() ? tree : status(), "resourceClaimName");
    }

    /** False if a status without a claim's name says that the pod can do without one. */
    public boolean needed() {
        return status().isEmpty() || !claimName().isEmpty();
    }

    /** Whether the pod may begin to use this claim. One from a template must be the pod's own. */
    public boolean accepts(KubeObject claim) {
        return !claim.deleting() && (templateName().isEmpty() || claim.controlledBy(pod.uid()));
    }

    /** Whether a ResourceClaim is reserved for a pod. Only an allocated one can be. */
    public static boolean isReserved(KubeObject claim, KubeObject pod) {
        return claim.at("status", "reservedFor")
                .valueStream()
                .anyMatch(consumer -> Trees.text(consumer, "uid").equals(pod.uid()));
    }

    private JsonNode status() {
        for (JsonNode each : pod.at("status", "resourceClaimStatuses")) {
            if (Trees.text(each, "name").equals(name())) {
                return each;
            }
        }
        return Trees.object();
    }
}
