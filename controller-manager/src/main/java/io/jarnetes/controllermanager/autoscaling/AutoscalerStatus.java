package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.HorizontalPodAutoscaler;
import io.jarnetes.kubemodel.parts.Metric;
import java.time.Instant;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The next status of an autoscaler, while it is put together. */
final class AutoscalerStatus {

    private final ObjectNode tree;
    private final Instant now;

    AutoscalerStatus(HorizontalPodAutoscaler autoscaler, Instant now) {
        this.tree = autoscaler.copyOfStatus();
        this.now = now;
        // The field is required, even before anything was scaled.
        tree.putIfAbsent("desiredReplicas", Json.tree(0));
    }

    ObjectNode tree() {
        return tree;
    }

    void set(Reason reason) {
        boolean unused =
                Conditions.set(
                        tree,
                        reason.condition(),
                        reason.holds() ? "True" : "False",
                        reason.name(),
                        reason.message(),
                        now);
    }

    /** Notes the target's size, and drops the metrics of the last round. */
    void observed(long generation, int replicas) {
        tree.put("observedGeneration", generation);
        set(Reason.GOT_SCALE);
        tree.remove("currentReplicas");
        Trees.putCount(tree, "currentReplicas", replicas);
        tree.putNull("currentMetrics");
    }

    void desired(int replicas) {
        tree.put("desiredReplicas", replicas);
    }

    void rescaled(int replicas) {
        set(Reason.RESCALED.with(replicas));
        set(replicas == 0 ? Reason.SCALED_TO_ZERO : Reason.NOT_SCALED_TO_ZERO);
        desired(replicas);
        tree.put("lastScaleTime", KubeObject.time(now));
    }

    /** A metric's status has the fields of its spec, with the value in place of the target. */
    void addMetric(Metric metric, ObjectNode current) {
        JsonNode entry = metric.tree().deepCopy();
        for (JsonNode field : entry) {
            if (field instanceof ObjectNode source) {
                source.set("current", current).remove("target");
            }
        }
        tree.withArrayProperty("currentMetrics").add(entry);
    }

    /** Keeps a metric's place, because kubectl pairs spec and status by position. */
    void addUnknownMetric() {
        tree.withArrayProperty("currentMetrics").add(Json.of("type", ""));
    }
}
