package io.jarnetes.scheduler;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.workloads.PodDisruptionBudget;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Volumes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Nodes and the pods on them, including assumed pods, whose binding the informer hasn't shown yet.
 * Thread-safe.
 */
final class Cache {

    private record Placed(PodInfo pod, String node, boolean assumed) {}

    private final Map<String, NodeInfo> nodes = new LinkedHashMap<>();
    private final Map<String, Placed> pods = new HashMap<>();

    /** The pods of nodes that aren't known, by the node's name and then by UID. */
    private final Map<String, Map<String, PodInfo>> withoutNode = new HashMap<>();

    private final Map<String, Map<String, String>> namespaces = new HashMap<>();
    private final VolumeCache volumes = new VolumeCache();
    private final Map<String, PodDisruptionBudget> budgets = new LinkedHashMap<>();
    private @Nullable Snapshot snapshot;

    /** This part of a snapshot doesn't depend on pods, so it is reused. */
    private @Nullable Map<String, Map<String, String>> namespacesNow;

    VolumeCache volumes() {
        return volumes;
    }

    /** Adds or updates a node. Pods that were seen before their node are counted on it now. */
    synchronized void node(KubeObject node) {
        snapshot = null;
        NodeInfo before = nodes.get(node.name());
        if (before != null) {
            nodes.put(node.name(), before.withNode(node));
            return;
        }
        Map<String, PodInfo> there = withoutNode.remove(node.name());
        nodes.put(
                node.name(),
                NodeInfo.of(node, there == null ? List.of() : List.copyOf(there.values())));
    }

    synchronized void nodeGone(String name) {
        snapshot = null;
        NodeInfo gone = nodes.remove(name);
        if (gone != null) {
            gone.pods().forEach(pod -> awaitNode(pod, name));
        }
    }

    private void awaitNode(PodInfo pod, String node) {
        withoutNode.computeIfAbsent(node, _ -> new HashMap<>()).put(pod.uid(), pod);
    }

    synchronized @Nullable NodeInfo find(String name) {
        return nodes.get(name);
    }

    /**
     * Adds or updates a bound pod.
     *
     * @return whether it gives up room: it has become smaller, or was assumed on another node
     */
    synchronized boolean pod(PodInfo pod) {
        Placed before = pods.get(pod.uid());
        place(pod, pod.nodeName(), false);
        return before != null
                && (!before.node().equals(pod.nodeName())
                        || before.pod().requests().exceeds(pod.requests()));
    }

    /**
     * Assumes that a pod runs on a node, because it is about to be bound. A pod that the informer
     * has shown as bound meanwhile stays.
     */
    synchronized void assume(PodInfo pod, String node) {
        if (!has(pod.uid())) {
            place(pod, node, true);
        }
    }

    /**
     * Moves an assumed pod to the node that somebody else bound it to. A pod that the informer has
     * shown as bound stays.
     */
    synchronized void moved(PodInfo pod, String node) {
        Placed placed = pods.get(pod.uid());
        if (placed != null && placed.assumed()) {
            place(pod, node, true);
        }
    }

    private void place(PodInfo pod, String node, boolean assumed) {
        snapshot = null;
        unplace(pod.uid());
        pods.put(pod.uid(), new Placed(pod, node, assumed));
        NodeInfo info = nodes.get(node);
        if (info != null) {
            nodes.put(node, info.with(pod));
        } else {
            awaitNode(pod, node);
        }
    }

    private void unplace(String uid) {
        Placed before = pods.remove(uid);
        if (before == null) {
            return;
        }
        nodes.computeIfPresent(before.node(), (_, node) -> node.without(before.pod()));
        Map<String, PodInfo> there = withoutNode.get(before.node());
        if (there != null && there.remove(uid) != null && there.isEmpty()) {
            withoutNode.remove(before.node());
        }
    }

    /** Removes a pod that is deleted or finished. */
    synchronized void podGone(String uid) {
        snapshot = null;
        unplace(uid);
    }

    /**
     * Removes an assumed pod whose binding failed. A pod that the informer has shown as bound
     * stays.
     */
    synchronized void forget(String uid) {
        Placed placed = pods.get(uid);
        if (placed != null && placed.assumed()) {
            podGone(uid);
        }
    }

    synchronized boolean has(String uid) {
        return pods.containsKey(uid);
    }

    synchronized void namespace(KubeObject namespace) {
        snapshot = null;
        namespacesNow = null;
        namespaces.put(namespace.name(), namespace.labels());
    }

    synchronized void namespaceGone(String name) {
        snapshot = null;
        namespacesNow = null;
        namespaces.remove(name);
    }

    synchronized void budget(KubeObject budget) {
        snapshot = null;
        budgets.put(budget.key(), new PodDisruptionBudget(budget));
    }

    synchronized void budgetGone(KubeObject budget) {
        snapshot = null;
        budgets.remove(budget.key());
    }

    private Map<String, Map<String, String>> namespacesNow() {
        Map<String, Map<String, String>> now = namespacesNow;
        if (now == null) {
            now = Map.copyOf(namespaces);
            namespacesNow = now;
        }
        return now;
    }

    // The cache of volumes returns the same instance until something changes.
    @SuppressWarnings("ReferenceEquality")
    synchronized Snapshot snapshot() {
        Snapshot current = snapshot;
        Volumes storage = volumes.snapshot();
        if (current == null || current.volumes() != storage) {
            current =
                    new Snapshot(
                            List.copyOf(nodes.values()),
                            namespacesNow(),
                            storage,
                            List.copyOf(budgets.values()),
                            Map.of(),
                            LabelSelector.EVERYTHING);
            snapshot = current;
        }
        return current;
    }
}
