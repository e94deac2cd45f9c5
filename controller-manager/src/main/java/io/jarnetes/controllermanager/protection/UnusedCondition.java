package io.jarnetes.controllermanager.protection;

import io.jarnetes.base.log.Log;
import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the condition Unused of bound claims, whose time says since when no pod needs them. */
record UnusedCondition(ApiClient client, Clock clock, Log log) {

    /**
     * @param pods those that name the claim
     */
    void update(KubeObject claim, List<KubeObject> pods) {
        // Before that, the write would only make the binder's own writes conflict.
        if (claim.deleting() || !new PersistentVolumeClaim(claim).bound()) {
            return;
        }
        boolean used = Pod.all(pods).stream().anyMatch(pod -> needs(pod, claim));
        ObjectNode status = claim.copyOfStatus();
        boolean changed =
                Conditions.set(
                        status,
                        "Unused",
                        used ? "False" : "True",
                        used ? "PodUsingPVC" : "NoPodsUsingPVC",
                        used
                                ? "A pod is currently referencing this PVC"
                                : "No pods are currently referencing this PVC",
                        clock.instant());
        try {
            if (changed) {
                client.updateStatus(Resource.PERSISTENT_VOLUME_CLAIMS, claim, status);
            }
        } catch (ApiException e) {
            if (e.code() != 403 || e.forbiddenForNow()) {
                throw e;
            }
            // An older API server's role for this controller doesn't allow it, and never will.
            log.debug("Can't set the condition Unused", "pvc", claim.key(), "err", e.getMessage());
        }
    }

    /** A pod that waits for a node counts, and one whose containers have ended for good doesn't. */
    private static boolean needs(Pod pod, KubeObject claim) {
        boolean runs =
                Stream.concat(
                                pod.initContainerStatuses().stream(),
                                pod.containerStatuses().stream())
                        .anyMatch(ContainerStatus::running);
        return !pod.finished()
                && (runs || !pod.deleting())
                && pod.volumes().stream()
                        .filter(volume -> volume.claimName(pod).equals(claim.name()))
                        .anyMatch(volume -> !volume.ephemeral() || claim.controlledBy(pod.uid()));
    }
}
