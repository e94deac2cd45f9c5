package io.jarnetes.scheduler;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the results of scheduling into pods and events. A failed write isn't repeated: the next
 * attempt at the pod writes again.
 */
final class PodStatus {

    private static final int LONGEST_NOTE = 1024;
    private static final String CUT = " ...";

    private final ApiClient client;
    private final Informer pods;
    private final EventRecorder events;
    private final Clock clock;
    private final Log log;

    PodStatus(ApiClient client, Informer pods, EventRecorder events, Clock clock, Log log) {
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
     */
    void unscheduled(KubeObject seen, String reason, String message, @Nullable String nominated) {
        events.record(
                EventRecorder.reference(seen, ""),
                "Warning",
                "FailedScheduling",
                "Scheduling",
                note(message));
        Pod pod = new Pod(pods.get(seen.key()).orElse(seen));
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
            return;
        }
        status.withArrayProperty("conditions").add(condition(pod, before, reason, message));
        patch(pod, status);
    }

    private static String note(String message) {
        return message.length() <= LONGEST_NOTE
                ? message
                : message.substring(0, LONGEST_NOTE - CUT.length()) + CUT;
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

    /** Sets a condition on a victim that says why it is evicted. */
    void disrupted(KubeObject victim, String schedulerName) {
        ObjectNode status = Trees.object();
        status.withArrayProperty("conditions")
                .add(
                        Condition.disruptionTarget(
                                clock.instant(),
                                "PreemptionByScheduler",
                                schedulerName
                                        + ": preempting to accommodate a higher priority pod"));
        patch(victim, status);
    }

    private void patch(KubeObject pod, ObjectNode status) {
        try {
            client.patch(
                    Resource.PODS.path(pod, "status"),
                    ApiClient.Patch.STRATEGIC,
                    Json.of("metadata", Json.of("uid", pod.uid()), "status", status));
        } catch (ApiException e) {
            log.debug("Error updating pod", "pod", pod.key(), "err", e.getMessage());
        }
    }
}
