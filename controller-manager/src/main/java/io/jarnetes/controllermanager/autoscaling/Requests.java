package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.Metric;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What pods request of a metric's resource, in thousandths; utilization is a percentage of it. */
final class Requests {

    private final Map<String, Double> byPod = new HashMap<>();

    Requests(List<Pod> pods, Metric metric) throws MetricException {
        for (Pod pod : pods) {
            boolean own = metric.containerName().isEmpty() && !pod.requests().isEmpty();
            byPod.put(
                    pod.name(),
                    own
                            ? ofPod(pod, metric.resourceName())
                            : ofContainers(pod, metric.containerName(), metric.resourceName()));
        }
    }

    double of(String pod) {
        return byPod.getOrDefault(pod, 0.0);
    }

    /** In whole percent; not finite if these pods request nothing. */
    double utilization(Map<String, Double> usage) {
        return Math.floor(
                PodValues.sum(usage) * 100 / usage.keySet().stream().mapToDouble(this::of).sum());
    }

    private static double ofPod(Pod pod, String resource) throws MetricException {
        Quantity request = PodResources.wanted(pod.tree(), "requests").get(resource);
        if (request == null) {
            throw new MetricException(
                    "missing pod-level request for %s in Pod %s".formatted(resource, pod.name()));
        }
        return Sample.millis(request);
    }

    private static double ofContainers(Pod pod, String only, String resource)
            throws MetricException {
        Stream<Container> sidecars = pod.initContainers().stream().filter(Container::sidecar);
        List<Container> counted =
                Stream.concat(pod.containers().stream(), sidecars)
                        .filter(one -> only.isEmpty() || one.name().equals(only))
                        .toList();
        if (counted.isEmpty()) {
            throw new MetricException(
                    "container %s not found in Pod %s".formatted(only, pod.name()));
        }
        double sum = 0;
        for (Container container : counted) {
            if (!container.requests().has(resource)) {
                throw new MetricException(
                        "missing request for %s in container %s of Pod %s"
                                .formatted(resource, container.name(), pod.name()));
            }
            sum += Sample.millis(Quantity.at(container.requests(), resource));
        }
        return sum;
    }
}
