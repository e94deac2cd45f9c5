package io.jarnetes.scheduler;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Writes the results of scheduling into pods and events. Thread-safe. */
final class PodStatus {

    private final ApiClient client;
    private final Informer pods;
    private final PodEvents events;
    private final Clock clock;
    private final Log log;

    /** The results of our writes that the informer hasn't shown yet, by UID. */
    private final Map<String, KubeObject> written = new ConcurrentHashMap<>();

    PodStatus(ApiClient client, Informer pods, PodEvents events, Clock clock, Log log) {
        this.client = client;
        this.pods = pods;
        this.events = events;
        this.clock = clock;
        this.log = log;
    }

    /**
     * Records an event, and sets PodScheduled=False unless the pod has that condition already.
     *
     * @param nominated the node reserved for the pod; empty for none, null to keep the present one
     * @return false if the write has failed
     */
    boolean unscheduled(Pod seen, String reason, String message, @Nullable String nominated) {
        events.failed(seen, message);
        Pod pod = latest(seen);
        if (pod == null || pod.bound()) {
            return true;
        }
        Condition before = pod.condition("PodScheduled");
        boolean same =
                before.isFalse()
                        && before.reason().equals(reason)
                        && before.message().equals(message);
        ObjectNode status = Trees.object();
        if (nominated != null && !pod.nominatedNodeName().equals(nominated)) {
            status = nomination(nominated);
        }
        if (same && status.isEmpty()) {
            return true;
        }
        status.withArrayProperty("conditions").add(condition(pod, before, reason, message));
        return patch(pod, status);
    }

    /** The newest state of the pod that we know; null if it is gone. */
    private @Nullable Pod latest(KubeObject seen) {
        KubeObject own = written.get(seen.uid());
        return pods.get(seen.key())
                .filter(known -> known.uid().equals(seen.uid()))
                .map(known ->
                        new Pod(
                                own != null && own.newerThan(known.resourceVersion())
                                        ? own
                                        : known))
                .orElse(null);
    }

    private ObjectNode condition(KubeObject pod, Condition before, String reason, String message) {
        String since =
                before.isFalse() ? before.lastTransitionTime() : KubeObject.time(clock.instant());
        ObjectNode condition =
                Json.of(
                        "type", "PodScheduled",
                        "status", "False",
                        "lastTransitionTime", since,
                        "reason", reason,
                        "message", message);
        condition.putNull("lastProbeTime");
        if (pod.generation() > 0) {
            condition.put("observedGeneration", pod.generation());
        }
        return condition;
    }

    /** Writes the node that is reserved for a pod; an empty one removes the reservation. */
    void nominate(KubeObject pod, String node) {
        patch(pod, nomination(node));
    }

    private static ObjectNode nomination(String node) {
        ObjectNode status = Trees.object();
        return node.isEmpty()
                ? status.putNull("nominatedNodeName")
                : status.put("nominatedNodeName", node);
    }

    /**
     * Sets a condition on a victim that says why it is evicted.
     *
     * @return false if the write has failed
     */
    boolean disrupted(KubeObject victim, String schedulerName) {
        ObjectNode condition =
                Condition.disruptionTarget(
                        clock.instant(),
                        "PreemptionByScheduler",
                        schedulerName + ": preempting to accommodate a higher priority pod");
        if (victim.generation() > 0) {
            condition.put("observedGeneration", victim.generation());
        }
        return patch(victim, Json.of("conditions", List.of(condition)));
    }

    private boolean patch(KubeObject pod, ObjectNode status) {
        try {
            KubeObject result =
                    client.patch(
                            Resource.PODS.path(pod, "status"),
                            ApiClient.Patch.STRATEGIC,
                            Json.of("metadata", Json.of("uid", pod.uid()), "status", status));
            written.put(pod.uid(), result);
            written.values().removeIf(each -> pods.reached(each.resourceVersion()));
            return true;
        } catch (ApiException e) {
            log.debug("Error updating pod", "pod", pod.key(), "err", e.getMessage());
            return e.notFound();
        }
    }
}
