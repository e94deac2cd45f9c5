package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Metric;
import io.jarnetes.text.GoQuote;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Calculates the number of replicas that each metric of one autoscaler asks for at one moment. */
final class Proposals {

    /**
     * What one metric asks for.
     *
     * @param metric its description for conditions and events
     * @param current its value, as a MetricValueStatus
     */
    record Proposal(int replicas, String metric, ObjectNode current) {}

    private final MetricsClient client;
    private final Settings settings;
    private final Target target;
    private final Tolerance tolerance;
    private final Instant now;

    Proposals(
            MetricsClient client,
            Settings settings,
            Target target,
            Tolerance tolerance,
            Instant now) {
        this.client = client;
        this.settings = settings;
        this.target = target;
        this.tolerance = tolerance;
        this.now = now;
    }

    Proposal of(Metric metric) throws MetricException {
        return switch (metric.type()) {
            case "Resource", "ContainerResource" -> resource(metric);
            case "Pods" ->
                    average(
                            metric,
                            client.pods(metric, target.namespace(), target.selector()),
                            "pods metric " + metric.name());
            case "Object" -> object(metric);
            case "External" -> external(metric);
            default ->
                    throw new MetricException(
                            "unknown metric source type " + GoQuote.of(metric.type()));
        };
    }

    /** How upstream's event about all metrics begins the error of this one. */
    static String failureOf(Metric metric) {
        String name = metric.name();
        boolean average = isSet(metric.targetAverage());
        return "failed to get "
                + switch (metric.type()) {
                    case "Resource" -> metric.resourceName() + " resource metric value: ";
                    case "ContainerResource" ->
                            metric.containerName() + " container metric value: ";
                    case "Pods" -> "pods metric value: ";
                    case "Object" ->
                            "object metric value: "
                                    + (average ? "failed to get " + name + " object metric: " : "");
                    default ->
                            "%s external metric value: failed to get %s: "
                                    .formatted(
                                            name,
                                            average
                                                    ? name + " external metric"
                                                    : "external metric " + name);
                };
    }

    private Proposal resource(Metric metric) throws MetricException {
        String name = metric.resourceName();
        boolean usage = isSet(metric.targetAverage());
        try {
            Map<String, Sample> samples =
                    client.resource(metric, target.namespace(), target.selector());
            return usage
                    ? average(metric, samples, name + " resource")
                    : utilization(metric, samples);
        } catch (MetricException e) {
            throw new MetricException(
                    "failed to get %s %s: ".formatted(name, usage ? "usage" : "utilization"), e);
        }
    }

    private Proposal utilization(Metric metric, Map<String, Sample> samples)
            throws MetricException {
        PodValues values = values(metric, samples);
        Requests requests = new Requests(target.pods(), metric);
        double percent = requests.utilization(values.measured());
        if (!Double.isFinite(percent)) {
            throw new MetricException("no metrics returned matched known pods");
        }
        int wanted = metric.targetUtilization();
        int replicas =
                values.replicas(
                        target.scale().replicas(),
                        tolerance,
                        usage -> requests.utilization(usage) / wanted,
                        pod -> Math.floor(requests.of(pod) * Math.max(100, wanted) / 100));
        String name =
                metric.resourceName() + (metric.containerName().isEmpty() ? "" : " container");
        return new Proposal(
                replicas,
                name + " resource utilization (percentage of request)",
                current(metric, "averageValue", PodValues.average(values.measured()))
                        .put("averageUtilization", (int) percent));
    }

    private Proposal average(Metric metric, Map<String, Sample> samples, String name)
            throws MetricException {
        PodValues values = values(metric, samples);
        double wanted = Sample.millis(metric.targetAverage());
        int replicas =
                values.replicas(
                        target.scale().replicas(),
                        tolerance,
                        usage -> PodValues.average(usage) / wanted,
                        pod -> wanted);
        return new Proposal(
                replicas,
                name,
                current(metric, "averageValue", PodValues.average(values.measured())));
    }

    private PodValues values(Metric metric, Map<String, Sample> samples) throws MetricException {
        boolean cpu = metric.resourceName().equals("cpu");
        return new PodValues(
                target.requirePods(), samples, (pod, sample) -> cpu && starting(pod, sample));
    }

    /** Programs use much CPU while they start, which more replicas would only add to. */
    private boolean starting(Pod pod, Sample sample) {
        Condition ready = pod.condition("Ready");
        Instant start = pod.startTime().orElse(null);
        if (start == null || !ready.exists()) {
            return true;
        }
        Instant changed = KubeObject.time(ready.lastTransitionTime()).orElse(Instant.EPOCH);
        if (now.isBefore(start.plus(settings.get(Tunable.AUTOSCALER_CPU_INITIALIZATION)))) {
            return ready.isFalse() || sample.since().isBefore(changed);
        }
        return ready.isFalse()
                && changed.isBefore(start.plus(settings.get(Tunable.AUTOSCALER_READINESS_DELAY)));
    }

    private Proposal object(Metric metric) throws MetricException {
        if (metric.targetType().equals("Value") && isSet(metric.targetValue())) {
            return total(
                    metric,
                    client.object(metric, target.namespace()),
                    metric.objectKind() + " metric " + metric.name());
        }
        if (metric.targetType().equals("AverageValue") && isSet(metric.targetAverage())) {
            return shared(metric, client.object(metric, target.namespace()));
        }
        throw new MetricException(
                "invalid object metric source: neither a value target nor an average value target was set");
    }

    private Proposal external(Metric metric) throws MetricException {
        double value = client.external(metric, target.namespace());
        return isSet(metric.targetAverage())
                ? shared(metric, value)
                : total(metric, value, externalName(metric));
    }

    /** For a value that falls as ready pods are added, such as a latency. */
    private Proposal total(Metric metric, double value, String name) throws MetricException {
        double ratio = value / Sample.millis(metric.targetValue());
        int current = target.scale().replicas();
        int replicas =
                current == 0
                        ? (int) Math.ceil(ratio)
                        : tolerance.covers(ratio)
                                ? current
                                : (int) Math.ceil(ratio * target.readyPods());
        return new Proposal(replicas, name, current(metric, "value", value));
    }

    /** For a value of which each pod takes a share, such as the length of a queue. */
    private Proposal shared(Metric metric, double value) {
        int pods = target.scale().observedReplicas();
        double share = Sample.millis(metric.targetAverage());
        int replicas =
                tolerance.covers(value / (share * pods)) ? pods : (int) Math.ceil(value / share);
        // Upstream calls it external for an object's metric too.
        return new Proposal(
                replicas,
                externalName(metric),
                current(metric, "averageValue", Math.ceil(value / Math.max(1, pods))));
    }

    private static String externalName(Metric metric) {
        return "external metric %s(%s)"
                .formatted(metric.name(), MetricsClient.selectorText(metric));
    }

    private static boolean isSet(Quantity target) {
        return target.value().signum() > 0;
    }

    private static ObjectNode current(Metric metric, String field, double millis) {
        Quantity.Format format =
                metric.resourceName().equals("memory")
                        ? Quantity.Format.BINARY_SI
                        : Quantity.Format.DECIMAL_SI;
        return Json.of(field, Quantity.of(BigDecimal.valueOf((long) millis, 3), format).toString());
    }
}
