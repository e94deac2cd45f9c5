package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.kubemodel.objects.Pod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The values of a metric that each pod has, and the number of replicas that follows from them. */
final class PodValues {

    private final Map<String, Double> measured = new HashMap<>();
    private final List<String> unready = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    /**
     * @param starting whether a sample shows the pod's start instead of its load
     */
    PodValues(List<Pod> pods, Map<String, Sample> samples, BiPredicate<Pod, Sample> starting)
            throws MetricException {
        for (Pod pod : pods) {
            Sample sample = samples.get(pod.name());
            if (pod.deleting() || pod.failed()) {
                continue;
            }
            if (pod.pending() || (sample != null && starting.test(pod, sample))) {
                unready.add(pod.name());
            } else if (sample == null) {
                missing.add(pod.name());
            } else {
                measured.put(pod.name(), sample.millis());
            }
        }
        if (measured.isEmpty()) {
            throw new MetricException(
                    "did not receive metrics for targeted pods (pods might be unready)");
        }
    }

    /** The values that count, by the name of the pod. */
    Map<String, Double> measured() {
        return Collections.unmodifiableMap(measured);
    }

    static double sum(Map<String, Double> values) {
        return values.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    static double average(Map<String, Double> values) {
        return Math.floor(sum(values) / values.size());
    }

    /**
     * Pods without a usable value slow a change down: they count as idle when the others ask for
     * more replicas, and running ones count as busy when the others ask for fewer.
     *
     * @param ratioOf compares values with the target; 1 means that they meet it
     * @param busy the value of a busy pod, by its name
     */
    int replicas(
            int current,
            Tolerance tolerance,
            ToDoubleFunction<Map<String, Double>> ratioOf,
            ToDoubleFunction<String> busy) {
        double first = ratioOf.applyAsDouble(measured);
        Map<String, Double> assumed = new HashMap<>(measured);
        if (first > 1) {
            Stream.concat(missing.stream(), unready.stream()).forEach(pod -> assumed.put(pod, 0.0));
        } else if (first < 1) {
            missing.forEach(pod -> assumed.put(pod, busy.applyAsDouble(pod)));
        }
        double ratio = ratioOf.applyAsDouble(assumed);
        int replicas = (int) Math.ceil(ratio * assumed.size());
        boolean reversed =
                first > 1 ? ratio < 1 || replicas < current : ratio > 1 || replicas > current;
        boolean guessed = assumed.size() > measured.size();
        return tolerance.covers(ratio) || (guessed && reversed) ? current : replicas;
    }
}
