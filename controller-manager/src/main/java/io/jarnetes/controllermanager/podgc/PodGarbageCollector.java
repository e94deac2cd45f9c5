package io.jarnetes.controllermanager.podgc;

import io.jarnetes.controllermanager.framework.Attempts;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Runs every 20 seconds. A node must be missing for 40 seconds before its pods are deleted. */
public final class PodGarbageCollector implements Controller {

    private static final String ACCOUNT = "pod-garbage-collector";
    private static final Duration PERIOD = Duration.ofSeconds(20);
    private static final Duration QUARANTINE = Duration.ofSeconds(40);
    private static final String CHECK = "pods";

    private final Clock clock;
    private final Clock monotonic;
    private final ApiClient client;
    private final Informer nodes;
    private final Informer pods;
    private final int threshold;
    private final ReconcileLoop<String> loop;

    /** Since when each missing node is gone; used only by the single worker. */
    private final Map<String, Instant> missing = new HashMap<>();

    private PodGarbageCollector(ControllerContext context) {
        this.clock = context.clock();
        this.monotonic = context.monotonic();
        this.client = context.client(ACCOUNT);
        this.nodes = context.informer(Resource.NODES);
        this.pods = context.informer(Resource.PODS);
        this.threshold = context.settings().terminatedPodThreshold();
        this.loop = context.loop("pod-gc", 1, key -> again());
    }

    /** A collector that runs only when the test calls it. */
    static PodGarbageCollector idle(ControllerContext context) {
        return new PodGarbageCollector(context);
    }

    public static Controller start(ControllerContext context) {
        PodGarbageCollector controller = idle(context);
        controller.loop.start();
        controller.loop.add(CHECK);
        return controller;
    }

    private void again() {
        try {
            collect();
        } finally {
            // Counted from the end, so that the quarantine is over after exactly two periods.
            loop.addAfter(CHECK, PERIOD);
        }
    }

    /** A pod that can't be deleted doesn't keep the others. */
    void collect() {
        List<Pod> all = Pod.all(pods.list());
        List<Pod> ended = new ArrayList<>(threshold > 0 ? tooMany(all, threshold) : List.of());
        all.stream()
                .filter(pod -> outOfService(pod) || pod.deleting() && !pod.bound())
                .forEach(ended::add);
        Attempts attempts = new Attempts();
        ended.forEach(pod -> attempts.run(() -> end(pod, List.of())));
        orphans(all, attempts);
        attempts.finish();
    }

    /**
     * Whether the pod's node is marked as shut down, so that no kubelet will finish the pod's
     * deletion.
     */
    private boolean outOfService(Pod pod) {
        return pod.deleting()
                && nodes.get(pod.nodeName())
                        .map(Node::new)
                        .filter(node -> !node.ready() && tainted(node))
                        .isPresent();
    }

    private static boolean tainted(Node node) {
        return node.taints().stream()
                .anyMatch(taint -> taint.key().equals("node.kubernetes.io/out-of-service"));
    }

    /** The finished pods that exceed the threshold: evicted ones first, then the oldest. */
    static List<Pod> tooMany(List<Pod> all, int threshold) {
        List<Pod> finished =
                all.stream()
                        .filter(Pod::finished)
                        .sorted(
                                Comparator.comparing((Pod pod) -> !pod.evicted())
                                        .thenComparing(Pod::creationTimestamp)
                                        .thenComparing(Pod::name))
                        .toList();
        return finished.subList(0, Math.max(0, finished.size() - threshold));
    }

    private void orphans(List<Pod> all, Attempts attempts) {
        Map<String, List<Pod>> gone = new HashMap<>();
        for (Pod pod : all) {
            String node = pod.nodeName();
            if (!node.isEmpty() && nodes.get(node).isEmpty()) {
                gone.computeIfAbsent(node, _ -> new ArrayList<>()).add(pod);
            }
        }
        missing.keySet().retainAll(gone.keySet());
        Instant now = monotonic.instant();
        for (Map.Entry<String, List<Pod>> each : gone.entrySet()) {
            String node = each.getKey();
            Instant since = missing.computeIfAbsent(node, name -> now);
            if (since.plus(QUARANTINE).isAfter(now)
                    || client.find(Resource.NODES, "", node).isPresent()) {
                continue;
            }
            for (Pod pod : each.getValue()) {
                ObjectNode condition =
                        Condition.disruptionTarget(
                                        clock.instant(),
                                        "DeletionByPodGC",
                                        "PodGC: node no longer exists")
                                .put("observedGeneration", pod.generation());
                attempts.run(() -> end(pod, List.of(condition)));
            }
        }
    }

    /** Marks the pod as failed, since nobody reports on it any more, and deletes it. */
    private void end(Pod pod, List<ObjectNode> conditions) {
        fail(pod, conditions);
        delete(pod);
    }

    private void fail(Pod pod, List<ObjectNode> conditions) {
        if (pod.finished()) {
            return;
        }
        ObjectNode status = Json.of("phase", "Failed", "observedGeneration", pod.generation());
        if (!conditions.isEmpty()) {
            status.set("conditions", Json.tree(conditions));
        }
        try {
            client.patch(
                    Resource.PODS.path(pod, "status"),
                    ApiClient.Patch.STRATEGIC,
                    Json.of("metadata", Json.of("uid", pod.uid()), "status", status));
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }

    private void delete(Pod pod) {
        ObjectNode options = ApiClient.onlyUid(pod.uid());
        options.put("gracePeriodSeconds", 0);
        try {
            client.delete(Resource.PODS.path(pod), options);
        } catch (ApiException e) {
            if (!e.notFound() && !e.conflict()) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
