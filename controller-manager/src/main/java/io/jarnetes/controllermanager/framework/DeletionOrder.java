package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Chooses the pods to delete when a controller has too many. These go first: unassigned before
 * assigned, pending before running, not ready before ready, lower deletion cost (the annotation
 * {@value #COST}) before higher, several on one node before single ones, recently ready before long
 * ready, often restarted before stable, young before old. Ages are compared by order of magnitude;
 * if they are equal, the UID decides, which is random.
 */
public final class DeletionOrder {

    private static final String COST = "controller.kubernetes.io/pod-deletion-cost";

    private DeletionOrder() {}

    /**
     * The pods to delete.
     *
     * @param candidates active pods of the controller
     * @param related active pods that count towards several on one node
     * @param count how many to delete
     */
    public static List<Pod> choose(
            List<Pod> candidates, List<Pod> related, int count, Instant now) {
        if (count >= candidates.size()) {
            return candidates;
        }
        Map<String, Integer> onNode = new HashMap<>();
        for (Pod pod : related) {
            onNode.merge(pod.nodeName(), 1, Integer::sum);
        }
        return candidates.stream().sorted(order(onNode, now)).limit(count).toList();
    }

    /** The pods to delete by the simpler order of Jobs: exact ages, and neither costs nor nodes. */
    public static List<Pod> youngest(List<Pod> candidates, int count) {
        Comparator<Pod> order =
                byProgress()
                        .thenComparing(
                                pod -> pod.readySince().orElse(Instant.MAX),
                                Comparator.reverseOrder())
                        .thenComparing(byRestarts())
                        .thenComparing(Pod::creationTimestamp, Comparator.reverseOrder())
                        .thenComparing(Pod::uid);
        return candidates.stream().sorted(order).limit(count).toList();
    }

    private static Comparator<Pod> byProgress() {
        return Comparator.comparing(Pod::bound)
                .thenComparingInt(DeletionOrder::phase)
                .thenComparing(Pod::ready);
    }

    private static Comparator<Pod> byRestarts() {
        return Comparator.comparingInt(DeletionOrder::restarts)
                .thenComparingInt(DeletionOrder::sidecarRestarts)
                .reversed();
    }

    private static Comparator<Pod> order(Map<String, Integer> onNode, Instant now) {
        ToLongFunction<Pod> readyFor = pod -> magnitude(pod.readySince().orElse(now), now);
        return byProgress()
                .thenComparingLong(DeletionOrder::cost)
                .thenComparingInt(pod -> -onNode.getOrDefault(pod.nodeName(), 0))
                .thenComparingLong(readyFor)
                .thenComparing(byRestarts())
                .thenComparingLong(pod -> magnitude(pod.creationTimestamp(), now))
                .thenComparing(Pod::uid);
    }

    private static int phase(Pod pod) {
        return switch (pod.phase()) {
            case "Pending" -> 0;
            case "Running" -> 2;
            default -> 1;
        };
    }

    /** The restarts of the container that restarted most. */
    private static int restarts(Pod pod) {
        return pod.containerStatuses().stream()
                .mapToInt(ContainerStatus::restartCount)
                .max()
                .orElse(0);
    }

    private static int sidecarRestarts(Pod pod) {
        List<String> sidecars =
                pod.initContainers().stream()
                        .filter(Container::sidecar)
                        .map(Container::name)
                        .toList();
        return pod.initContainerStatuses().stream()
                .filter(status -> sidecars.contains(status.name()))
                .mapToInt(ContainerStatus::restartCount)
                .max()
                .orElse(0);
    }

    private static long cost(Pod pod) {
        try {
            String cost = pod.annotation(COST);
            return cost.isEmpty() ? 0 : Integer.parseInt(cost);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** The binary logarithm of an age in nanoseconds; 0 for none. */
    private static long magnitude(Instant since, Instant now) {
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(Duration.between(since, now)));
        return nanos == 0 ? 0 : 64 - Long.numberOfLeadingZeros(nanos);
    }
}
