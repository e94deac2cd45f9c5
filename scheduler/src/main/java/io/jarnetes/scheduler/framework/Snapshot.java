package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.workloads.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The state of the cluster at one moment.
 *
 * @param nodes all nodes, in a stable order
 * @param namespaceLabels labels of all namespaces, for pod affinity across them
 * @param budgets all PodDisruptionBudgets, for preemption
 * @param nominated waiting pods that have a node reserved for them, by the node's name
 * @param siblings selects the pods from which the pod of this cycle is spread by default; if it is
 *     empty, the pod isn't spread
 */
public record Snapshot(
        List<NodeInfo> nodes,
        Map<String, Map<String, String>> namespaceLabels,
        Volumes volumes,
        List<PodDisruptionBudget> budgets,
        Map<String, List<PodInfo>> nominated,
        LabelSelector siblings) {

    public Snapshot {
        nodes = List.copyOf(nodes);
        budgets = List.copyOf(budgets);
        nominated = Map.copyOf(nominated);
    }

    /** A cluster without volumes, budgets and nominations. */
    public Snapshot(List<NodeInfo> nodes, Map<String, Map<String, String>> namespaceLabels) {
        this(nodes, namespaceLabels, Volumes.NONE, List.of(), Map.of(), LabelSelector.EVERYTHING);
    }

    /** The same cluster with one node replaced. */
    public Snapshot with(NodeInfo changed) {
        List<NodeInfo> now = new ArrayList<>(nodes);
        now.replaceAll(node -> node.name().equals(changed.name()) ? changed : node);
        return new Snapshot(now, namespaceLabels, volumes, budgets, nominated, siblings);
    }

    /** The same cluster with these nominations. */
    public Snapshot withNominated(Map<String, List<PodInfo>> now) {
        return new Snapshot(nodes, namespaceLabels, volumes, budgets, now, siblings);
    }

    /** The same cluster for a pod with these siblings. */
    public Snapshot withSiblings(LabelSelector now) {
        return new Snapshot(nodes, namespaceLabels, volumes, budgets, nominated, now);
    }

    /**
     * The pods that the node is reserved for and that the given pod mustn't displace: those of at
     * least its priority.
     */
    List<PodInfo> before(PodInfo pod, String node) {
        List<PodInfo> all = nominated.getOrDefault(node, List.of());
        if (all.isEmpty()) {
            return all;
        }
        return all.stream()
                .filter(other -> other.priority() >= pod.priority())
                .filter(other -> !other.uid().equals(pod.uid()))
                .toList();
    }
}
