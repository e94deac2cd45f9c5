package io.jarnetes.node;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Instant;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the conditions of one pod; unchanged ones keep their transition time. */
final class PodConditions {

    private final Pod pod;
    private final Instant now;

    PodConditions(Pod pod, Instant now) {
        this.pod = pod;
        this.now = now;
    }

    /**
     * Writes all conditions that a kubelet reports.
     *
     * @param reason why it isn't ready; empty if it is
     */
    void all(ObjectNode status, boolean ready, String reason) {
        boolean gates = gatesOpen();
        set(status, "PodReadyToStartContainers", ready, "", "");
        set(status, "Initialized", true, ready ? "" : reason, "");
        set(
                status,
                "Ready",
                ready && gates,
                !ready ? reason : gates ? "" : "ReadinessGatesNotReady",
                "");
        set(status, "ContainersReady", ready, reason, "");
        observed(status);
    }

    /** The same for a pod whose containers can't start. */
    void waiting(ObjectNode status, boolean initialized) {
        set(status, "PodReadyToStartContainers", true, "", "");
        set(status, "Initialized", initialized, initialized ? "" : "ContainersNotInitialized", "");
        set(status, "Ready", false, "ContainersNotReady", "");
        set(status, "ContainersReady", false, "ContainersNotReady", "");
        observed(status);
    }

    private void observed(ObjectNode status) {
        set(status, "PodScheduled", true, "", "");
        if (pod.generation() > 0) {
            status.put("observedGeneration", pod.generation());
        }
    }

    private boolean gatesOpen() {
        return pod.readinessGates().stream().allMatch(pod::conditionTrue);
    }

    void set(ObjectNode status, String type, boolean value, String reason, String message) {
        ArrayNode conditions = status.withArrayProperty("conditions");
        ObjectNode condition = Json.of("type", type, "status", value ? "True" : "False");
        condition.putNull("lastProbeTime");
        condition.put("lastTransitionTime", KubeObject.time(now));
        if (pod.generation() > 0) {
            condition.put("observedGeneration", pod.generation());
        }
        Trees.putUnlessEmpty(condition, "reason", reason);
        Trees.putUnlessEmpty(condition, "message", message);
        for (int i = 0; i < conditions.size(); i++) {
            Condition before = new Condition(conditions.path(i));
            if (before.type().equals(type)) {
                if (before.isTrue() == value) {
                    condition.put("lastTransitionTime", before.lastTransitionTime());
                }
                conditions.set(i, condition);
                return;
            }
        }
        conditions.add(condition);
    }

    static void remove(ObjectNode status, String type) {
        status.withArrayProperty("conditions")
                .removeIf(condition -> new Condition(condition).type().equals(type));
    }
}
