package io.jarnetes.apiserver.schema.conversion;

import io.jarnetes.apiserver.schema.codec.AutoscalerAnnotation;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * HorizontalPodAutoscalers between v2 and v1. v1 knows one metric, the CPU's utilization;
 * everything else in v2 is kept in annotations.
 */
final class Autoscalers {
    private static final String TARGET = "targetCPUUtilizationPercentage";
    private static final String CURRENT = "currentCPUUtilizationPercentage";

    private Autoscalers() {}

    static void toV1(ObjectNode object) {
        AutoscalerAnnotation.dropAll(Trees.child(object, "metadata"));
        ObjectNode spec = Trees.child(object, "spec");
        ArrayNode others = Trees.array();
        for (JsonNode metric : spec.path("metrics")) {
            JsonNode target = cpu(metric, Metrics.TARGET);
            if (target.isNumber()) {
                spec.putIfAbsent(TARGET, target);
            } else {
                others.add(Metrics.TARGET.toV1(metric));
            }
        }
        spec.remove("metrics");
        AutoscalerAnnotation.METRICS.write(object, others);
        AutoscalerAnnotation.BEHAVIOR.write(object, spec.remove("behavior"));
        if (object.get("status") instanceof ObjectNode status) {
            ArrayNode all = Trees.array();
            for (JsonNode metric : status.path("currentMetrics")) {
                JsonNode current = cpu(metric, Metrics.CURRENT);
                if (current.isNumber()) {
                    status.set(CURRENT, current);
                }
                all.add(Metrics.CURRENT.toV1(metric));
            }
            status.remove("currentMetrics");
            AutoscalerAnnotation.CURRENT_METRICS.write(object, all);
            AutoscalerAnnotation.CONDITIONS.write(object, status.remove("conditions"));
        }
    }

    /** The utilization, if the metric is that of the CPU. */
    private static JsonNode cpu(JsonNode metric, Metrics side) {
        boolean cpu =
                Trees.text(metric, "type").equals("Resource")
                        && Trees.text(metric, "resource", "name").equals("cpu");
        return Trees.at(cpu ? metric : null, "resource", side.field(), "averageUtilization");
    }

    /** The annotations stay; v2's canonical form drops them. */
    static void toV2(ObjectNode object) {
        ObjectNode spec = Trees.child(object, "spec");
        ArrayNode metrics = spec.putArray("metrics");
        AutoscalerAnnotation.METRICS
                .read(object)
                .forEach(each -> metrics.add(Metrics.TARGET.toV2(each)));
        addCpu(metrics, Metrics.TARGET, spec.path(TARGET));
        spec.remove(TARGET);
        JsonNode behavior = AutoscalerAnnotation.BEHAVIOR.read(object);
        if (behavior.hasNonNull("scaleUp") || behavior.hasNonNull("scaleDown")) {
            spec.set("behavior", behavior);
        }
        ObjectNode status = Trees.child(object, "status");
        ArrayNode all = status.putArray("currentMetrics");
        JsonNode current = AutoscalerAnnotation.CURRENT_METRICS.read(object);
        current.forEach(each -> all.add(Metrics.CURRENT.toV2(each)));
        if (current.isMissingNode()) {
            addCpu(all, Metrics.CURRENT, status.path(CURRENT));
        }
        status.remove(CURRENT);
        if (AutoscalerAnnotation.CONDITIONS.read(object) instanceof ArrayNode conditions) {
            status.set("conditions", conditions);
        }
    }

    private static void addCpu(ArrayNode metrics, Metrics side, JsonNode utilization) {
        if (utilization.isNumber()) {
            ObjectNode metric = Trees.object().put("type", "Resource");
            metric.putObject("resource")
                    .put("name", "cpu")
                    .set(side.field() + "AverageUtilization", utilization);
            metrics.add(side.toV2(metric));
        }
    }
}
