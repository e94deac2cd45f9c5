package io.jarnetes.controllermanager.resourceclaim;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the consumers of allocated claims current, and gives back the devices after the last one.
 * Every write names the version that was read, so it fails if a scheduler has just added a pod.
 */
record Reservations(ApiClient client, Informer pods, Informer claims) {

    /** A scheduler adds it before it allocates. */
    private static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    private static final int MAX_CONSUMERS = 256;

    /** The UIDs of all that the claim is reserved for. */
    static List<String> consumers(KubeObject claim) {
        return Trees.all(claim.at("status", "reservedFor"), each -> Trees.text(each, "uid"));
    }

    /** Reserves the allocated claims of a pod that was bound without a scheduler. */
    void reserve(Pod pod) {
        for (PodResourceClaim wanted : pod.resourceClaims()) {
            claims.get(pod.namespace(), wanted.claimName())
                    .filter(_ -> pod.bound() && pod.active())
                    .filter(claim -> wanted.accepts(claim) && claim.present("status", "allocation"))
                    .ifPresent(claim -> reserve(pod, claim));
        }
    }

    private void reserve(Pod pod, KubeObject claim) {
        List<String> consumers = consumers(claim);
        if (!consumers.contains(pod.uid()) && consumers.size() < MAX_CONSUMERS) {
            ObjectNode status = claim.copyOfStatus();
            Trees.children(status, "reservedFor")
                    .add(Json.of("resource", "pods", "name", pod.name(), "uid", pod.uid()));
            client.updateStatus(Resource.RESOURCE_CLAIMS, claim, status);
        }
    }

    /** Removes the pods that will never run again, and cleans up after the last consumer. */
    void release(KubeObject claim) {
        ObjectNode next = claim.copy();
        ObjectNode status = Trees.child(next, "status");
        ArrayNode left = Trees.children(status, "reservedFor");
        left.removeIf(consumer -> hasLeft(claim.namespace(), consumer));
        boolean changed = left.size() < consumers(claim).size();
        // A claim that never had a consumer may be allocated for one that is about to come.
        boolean deallocate =
                left.isEmpty()
                        && (changed || claim.deleting())
                        && claim.finalizers().contains(FINALIZER);
        if (deallocate) {
            changed |= status.remove("allocation") != null;
        }
        if (changed) {
            next = client.update(Resource.RESOURCE_CLAIMS, next, "status").copy();
        }
        if (deallocate) {
            Trees.children(Trees.child(next, "metadata"), "finalizers")
                    .removeIf(each -> Trees.text(each).equals(FINALIZER));
            client.update(Resource.RESOURCE_CLAIMS, next);
        }
        if (left.isEmpty() && !claim.deleting() && hasOutlivedItsPod(claim)) {
            client.deleteIfThere(
                    Resource.RESOURCE_CLAIMS.path(claim), ApiClient.onlyUid(claim.uid()));
        }
    }

    /** Consumers other than pods stay until somebody else removes them. */
    private boolean hasLeft(String namespace, JsonNode consumer) {
        return Trees.text(consumer, "apiGroup").isEmpty()
                && Trees.text(consumer, "resource").equals("pods")
                && isDone(namespace, Trees.text(consumer, "name"), Trees.text(consumer, "uid"));
    }

    /** A pod that has ended may stay for long. One that is gone is left to garbage collection. */
    private boolean hasOutlivedItsPod(KubeObject claim) {
        OwnerReference owner = claim.controller();
        return owner != null
                && owner.apiVersion().equals("v1")
                && owner.kind().equals("Pod")
                && pods.get(claim.namespace(), owner.name()).isPresent()
                && isDone(claim.namespace(), owner.name(), owner.uid());
    }

    /** Asks the server about a pod that the informer lacks, because the pod may be new. */
    private boolean isDone(String namespace, String name, String uid) {
        return pods.get(namespace, name)
                .filter(pod -> pod.uid().equals(uid))
                .or(() -> client.find(Resource.PODS, namespace, name))
                .map(Pod::new)
                .map(pod ->
                        !pod.uid().equals(uid)
                                || pod.finished()
                                || (pod.deleting() && !pod.bound()))
                .orElse(true);
    }
}
