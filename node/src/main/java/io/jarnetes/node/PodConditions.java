package io.jarnetes.node;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the conditions of one pod; unchanged ones keep their transition time. */
final class PodConditions {

    static final String SANDBOX = "PodReadyToStartContainers";

    private final Pod pod;
    private final ObjectNode status;
    private final Instant now;

    /**
     * @param status the pod's next status, which is changed
     */
    PodConditions(Pod pod, ObjectNode status, Instant now) {
        this.pod = pod;
        this.status = status;
        this.now = now;
    }

    /**
     * Writes all conditions that a kubelet reports.
     *
     * @param uninitialized the names of the init containers that the others wait for
     * @param unready the names of the containers that aren't ready
     */
    void all(String phase, boolean sandbox, List<String> uninitialized, List<String> unready) {
        String ended =
                phase.equals("Succeeded")
                        ? "PodCompleted"
                        : phase.equals("Failed") ? "PodFailed" : "";
        if (sandbox && ended.isEmpty()) {
            set(SANDBOX, true, "", "");
        } else {
            set(
                    SANDBOX,
                    false,
                    "PodSandboxNotReady",
                    sandbox ? "pod sandbox is not ready" : "no pod sandbox exists");
        }
        if (uninitialized.isEmpty()) {
            set("Initialized", true, phase.equals("Succeeded") ? ended : "", "");
        } else {
            set(
                    "Initialized",
                    false,
                    "ContainersNotInitialized",
                    list("incomplete", uninitialized));
        }
        String reason = ended.isEmpty() && !unready.isEmpty() ? "ContainersNotReady" : ended;
        String message = ended.isEmpty() && !unready.isEmpty() ? list("unready", unready) : "";
        String gates = closedGates();
        if (reason.isEmpty() && !gates.isEmpty()) {
            set("Ready", false, "ReadinessGatesNotReady", gates);
        } else {
            set("Ready", reason.isEmpty(), reason, message);
        }
        set("ContainersReady", reason.isEmpty(), reason, message);
        set("PodScheduled", true, "", "");
        if (pod.generation() > 0) {
            status.put("observedGeneration", pod.generation());
        }
    }

    private static String list(String state, List<String> names) {
        return "containers with " + state + " status: [" + String.join(" ", names) + "]";
    }

    private String closedGates() {
        return pod.readinessGates().stream()
                .filter(gate -> !pod.conditionTrue(gate))
                .map(gate ->
                        pod.condition(gate).exists()
                                ? "the status of pod readiness gate \"%s\" is not \"True\", but %s"
                                        .formatted(gate, pod.condition(gate).status())
                                : "corresponding condition of pod readiness gate \"%s\" does not exist."
                                        .formatted(gate))
                .collect(Collectors.joining(", "));
    }

    void set(String type, boolean value, String reason, String message) {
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
                    // Another writer may have left the time out, and an empty one is invalid.
                    Trees.putUnlessEmpty(
                            condition, "lastTransitionTime", before.lastTransitionTime());
                }
                conditions.set(i, condition);
                return;
            }
        }
        conditions.add(condition);
    }

    void remove(String type) {
        status.withArrayProperty("conditions")
                .removeIf(condition -> new Condition(condition).type().equals(type));
    }
}
