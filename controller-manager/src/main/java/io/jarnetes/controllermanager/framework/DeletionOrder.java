package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Chooses the pods to delete when a controller has too many. These go first: unassigned before
 * assigned, pending before running, not ready before ready, lower deletion cost (the annotation
 * {@value #COST}) before higher, several on one node before single ones, recently ready before long
 * ready, often restarted before stable, young before old. Ages are compared by order of magnitude;
 * if they are equal, the UID decides, which is random.
 */
public final class DeletionOrder {

    private static final String COST = "controller.kubernetes.io/pod-deletion-cost";

    /** What pods are compared by, read once for each pod. In every field, lower values go first. */
    private record Rank(Pod pod, long[] fields) {}

    private static final Comparator<Rank> ORDER =
            Comparator.comparing(Rank::fields, Arrays::compare)
                    .thenComparing(rank -> rank.pod().uid());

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
        return first(
                count,
                candidates,
                pod ->
                        new long[] {
                            progress(pod),
                            cost(pod),
                            -onNode.getOrDefault(pod.nodeName(), 0),
                            magnitude(pod.readySince().orElse(now), now),
                            -restarts(pod),
                            -sidecarRestarts(pod),
                            magnitude(pod.creationTimestamp(), now)
                        });
    }

    /** The pods to delete by the simpler order of Jobs: exact ages, and neither costs nor nodes. */
    public static List<Pod> youngest(List<Pod> candidates, int count) {
        return first(
                count,
                candidates,
                pod ->
                        new long[] {
                            progress(pod),
                            -pod.readySince().orElse(Instant.MAX).getEpochSecond(),
                            -restarts(pod),
                            -sidecarRestarts(pod),
                            -pod.creationTimestamp().getEpochSecond()
                        });
    }

    /** A step deletes a few hundred out of perhaps 100,000 pods, so only those are sorted. */
    private static List<Pod> first(int count, List<Pod> pods, Function<Pod, long[]> fields) {
        PriorityQueue<Rank> chosen = new PriorityQueue<>(ORDER.reversed());
        for (Pod pod : pods) {
            chosen.add(new Rank(pod, fields.apply(pod)));
            if (chosen.size() > count) {
                chosen.remove();
            }
        }
        return chosen.stream().sorted(ORDER).map(Rank::pod).toList();
    }

    /** One digit each for having a node, the phase, and readiness. */
    private static int progress(Pod pod) {
        return (pod.bound() ? 100 : 0) + 10 * phase(pod) + (pod.ready() ? 1 : 0);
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
