package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import io.jarnetes.scheduler.framework.PodInfo;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Binds pods to nodes. If the answer to a request is lost, the pod may be bound already, or may
 * still be bound later. Treating its place as free could overcommit the node, so the request is
 * repeated until the server answers.
 */
final class Binder {

    private static final int GATEWAY_TIMEOUT = 504;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LAST_PAUSE = Duration.ofSeconds(1);

    /** After this time, an earlier request has either taken effect or never will. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ApiClient client;
    private final Tasks bindings;

    Binder(ApiClient client, Tasks bindings) {
        this.client = client;
        this.bindings = bindings;
    }

    /**
     * Reserves allocated ResourceClaims for a pod, so that their devices aren't given back.
     *
     * @throws ApiException if a claim's devices have changed since it was read
     */
    void reserve(Pod pod, List<KubeObject> claims) {
        for (KubeObject claim : claims) {
            if (!PodResourceClaim.isReserved(claim, pod)) {
                addConsumer(claim, pod);
            }
        }
    }

    /** One at a time and with a new read, or pods that share a claim would get conflicts. */
    private synchronized void addConsumer(KubeObject known, Pod pod) {
        JsonNode devices = known.at("status", "allocation");
        KubeObject claim =
                client.find(Resource.RESOURCE_CLAIMS, known.namespace(), known.name())
                        .filter(now -> now.uid().equals(known.uid()) && !now.deleting())
                        .filter(now -> now.at("status", "allocation").equals(devices))
                        .orElse(known);
        if (!PodResourceClaim.isReserved(claim, pod)) {
            ObjectNode status = claim.copyOfStatus();
            Trees.children(status, "reservedFor")
                    .add(Json.of("resource", "pods", "name", pod.name(), "uid", pod.uid()));
            client.updateStatus(Resource.RESOURCE_CLAIMS, claim, status);
        }
    }

    /**
     * @return the node that the pod is on, which differs from {@code node} if somebody else bound
     *     it first
     * @throws ApiException when the server refuses, or hasn't answered for a minute
     */
    String bind(PodInfo pod, String node) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        Duration pause = FIRST_PAUSE;
        while (true) {
            try {
                return tryBind(pod, node);
            } catch (ApiException e) {
                boolean lost = e.code() == 0 || e.code() == GATEWAY_TIMEOUT;
                if (!lost || System.nanoTime() - end >= 0) {
                    throw e;
                }
            }
            bindings.backOff(pause);
            pause = pause.multipliedBy(2);
            pause = pause.compareTo(LAST_PAUSE) < 0 ? pause : LAST_PAUSE;
        }
    }

    private String tryBind(PodInfo pod, String node) {
        ObjectNode target = Json.of("kind", "Node", "name", node);
        ObjectNode metadata =
                Json.of("name", pod.pod().name(), "namespace", pod.namespace(), "uid", pod.uid());
        try {
            client.create(
                    Resource.PODS.path(pod.pod(), "binding"),
                    Json.of(
                            "apiVersion",
                            "v1",
                            "kind",
                            "Binding",
                            "metadata",
                            metadata,
                            "target",
                            target));
            return node;
        } catch (ApiException e) {
            if (!e.conflict()) {
                throw e;
            }
            // The pod may be bound already, perhaps by an earlier request of ours.
            return client.find(Resource.PODS, pod.namespace(), pod.pod().name())
                    .filter(found -> found.uid().equals(pod.uid()))
                    .map(found -> new Pod(found).nodeName())
                    .filter(found -> !found.isEmpty())
                    .orElseThrow(() -> e);
        }
    }
}
