package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.controllermanager.autoscaling.Proposals.Proposal;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.HorizontalPodAutoscaler;
import io.jarnetes.kubemodel.objects.workloads.Scale;
import io.jarnetes.kubemodel.parts.Metric;
import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the number of replicas that satisfies all metrics of an autoscaler, and reports what keeps
 * it from that.
 */
final class Recommender {

    private record Failure(Metric metric, String problem) {
        String reason() {
            return "FailedGet" + metric.type() + "Metric";
        }
    }

    private final MetricsClient client;
    private final EventRecorder events;
    private final Settings settings;
    private final Clock clock;
    private final Informer pods;
    private final Informer autoscalers;

    /** The pods that each autoscaler scales, by its key. */
    private final Map<String, LabelSelector> selectors = new ConcurrentHashMap<>();

    Recommender(ControllerContext context, MetricsClient client, EventRecorder events) {
        this.client = client;
        this.events = events;
        this.settings = context.settings();
        this.clock = context.clock();
        this.pods = context.informer(Resource.PODS);
        this.autoscalers = context.informer(Resource.HORIZONTAL_POD_AUTOSCALERS);
    }

    void forget(String key) {
        selectors.remove(key);
    }

    /** Empty if the replicas must stay as they are; status and events say why. */
    Optional<Proposal> recommend(
            HorizontalPodAutoscaler autoscaler, Scale scale, AutoscalerStatus status) {
        try {
            Proposal highest = highest(autoscaler, target(autoscaler, scale, status), status);
            status.set(Reason.VALID_METRIC.with(highest.metric()));
            return Optional.of(highest);
        } catch (MetricException e) {
            events.warning(autoscaler, "FailedComputeMetricsReplicas", e.getMessage());
            return Optional.empty();
        }
    }

    private Proposal highest(
            HorizontalPodAutoscaler autoscaler, Target target, AutoscalerStatus status)
            throws MetricException {
        Proposals proposals =
                new Proposals(
                        client,
                        settings,
                        target,
                        Tolerance.of(autoscaler, settings),
                        clock.instant());
        List<Failure> failures = new ArrayList<>();
        Proposal highest = null;
        for (Metric metric : autoscaler.metrics()) {
            try {
                Proposal one = proposals.of(metric);
                status.addMetric(metric, one.current());
                highest = highest == null || one.replicas() > highest.replicas() ? one : highest;
            } catch (MetricException e) {
                status.addUnknownMetric();
                failures.add(new Failure(metric, e.getMessage()));
            }
        }
        failures.forEach(one -> events.warning(autoscaler, one.reason(), one.problem()));
        // An unknown metric might ask for more, so the others may only scale up.
        if (highest != null
                && (failures.isEmpty() || highest.replicas() >= target.scale().replicas())) {
            return highest;
        }
        throw invalid(failures, autoscaler.metrics().size(), status);
    }

    /**
     * @param failures not empty, because the API gives every autoscaler a metric
     */
    private static MetricException invalid(
            List<Failure> failures, int metrics, AutoscalerStatus status) {
        Failure first = failures.getFirst();
        status.set(
                Reason.active(
                        false,
                        first.reason(),
                        "the HPA was unable to compute the replica count: " + first.problem()));
        return new MetricException(
                "invalid metrics (%d invalid out of %d), first error is: %s"
                        .formatted(
                                failures.size(),
                                metrics,
                                Proposals.failureOf(first.metric()) + first.problem()));
    }

    private Target target(HorizontalPodAutoscaler autoscaler, Scale scale, AutoscalerStatus status)
            throws MetricException {
        LabelSelector selector = selector(autoscaler, scale, status);
        selectors.put(autoscaler.key(), selector);
        List<Pod> selected =
                pods.list(autoscaler.namespace()).stream()
                        .filter(selector::matches)
                        .map(Pod::new)
                        .toList();
        List<String> scaling =
                autoscalers.list(autoscaler.namespace()).stream()
                        .map(KubeObject::key)
                        .filter(key -> scalesAny(key, selected))
                        .sorted()
                        .limit(2)
                        .toList();
        if (scaling.size() > 1) {
            throw refuse(
                    autoscaler,
                    status,
                    "AmbiguousSelector",
                    "pods by selector %s are controlled by more than one HPA (e.g. [%s])"
                            .formatted(scale.selector(), String.join(" ", scaling)));
        }
        return new Target(scale, selector, selected);
    }

    private boolean scalesAny(String key, List<Pod> selected) {
        return selected.stream()
                .anyMatch(selectors.getOrDefault(key, LabelSelector.NOTHING)::matches);
    }

    private LabelSelector selector(
            HorizontalPodAutoscaler autoscaler, Scale scale, AutoscalerStatus status)
            throws MetricException {
        if (scale.selector().isEmpty()) {
            events.warning(autoscaler, "SelectorRequired", "selector is required");
            status.set(
                    Reason.active(
                            false,
                            "InvalidSelector",
                            "the HPA target's scale is missing a selector"));
            throw new MetricException("selector is required");
        }
        try {
            return LabelSelectorParser.parse(scale.selector());
        } catch (SelectorException e) {
            throw refuse(
                    autoscaler,
                    status,
                    "InvalidSelector",
                    "couldn't convert selector into a corresponding internal selector object: "
                            + e.getMessage());
        }
    }

    private MetricException refuse(
            HorizontalPodAutoscaler autoscaler,
            AutoscalerStatus status,
            String reason,
            String problem) {
        events.warning(autoscaler, reason, problem);
        status.set(Reason.active(false, reason, problem));
        return new MetricException(problem);
    }
}
