package io.jarnetes.scheduler.framework;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The plugins of one scheduler name, and the placement of pods with them.
 *
 * @param schedulerName the spec.schedulerName of its pods
 * @param filters run in this order; the first that refuses a node gives the reason
 * @param scores with their weights
 * @param percentageOfNodes how many fitting nodes are enough to choose from, as a share of all; 0
 *     to derive it from the cluster's size
 * @param limits for preemption and binding
 */
public record Profile(
        String schedulerName,
        List<FilterPlugin> filters,
        List<Weighted> scores,
        int percentageOfNodes,
        Limits limits) {

    /**
     * @param binding how long a pod waits for its volumes
     * @param candidatePercentage the percentage of all nodes that is enough candidates for
     *     preemption
     * @param candidates the least number of candidates to look for
     */
    public record Limits(Duration binding, int candidatePercentage, int candidates) {

        /** How many candidates preemption looks for. */
        public int candidates(int nodes) {
            return Math.min(nodes, Math.max(candidates, nodes * candidatePercentage / 100));
        }
    }

    private static final int ENOUGH_NODES = 100;
    private static final int LEAST_PERCENTAGE = 5;

    /** A score plugin and its weight. */
    public record Weighted(ScorePlugin plugin, int weight) {}

    public Profile {
        filters = List.copyOf(filters);
        scores = List.copyOf(scores);
    }

    /** The same profile with one more filter, which runs last. */
    public Profile with(FilterPlugin last) {
        List<FilterPlugin> all = new ArrayList<>(filters);
        all.add(last);
        return new Profile(schedulerName, all, scores, percentageOfNodes, limits);
    }

    /**
     * The result of placing a pod.
     *
     * @param node null if none fits
     * @param diagnosis of the nodes that don't fit
     * @param looked how many nodes were checked
     */
    public record Placement(@Nullable NodeInfo node, Diagnosis diagnosis, int looked) {}

    /**
     * @param start the node to begin with, so that in large clusters all nodes get their turn
     */
    public Placement place(PodInfo pod, Snapshot cluster, int start, RandomGenerator random) {
        Diagnosis diagnosis = new Diagnosis();
        for (FilterPlugin plugin : filters) {
            String refusal = plugin.refuse(pod, cluster);
            if (refusal != null) {
                diagnosis.refuse(plugin.name(), refusal);
                return new Placement(null, diagnosis, 0);
            }
        }
        List<Prepared> prepared = prepare(pod, cluster);
        List<NodeInfo> nodes = cluster.nodes();
        String nominated = pod.nominatedNode();
        for (NodeInfo node : nominated.isEmpty() ? List.<NodeInfo>of() : nodes) {
            // If the pod fits its nominated node, no other is checked: room was made for it there,
            // or somebody wants it there.
            if (node.name().equals(nominated) && verdict(pod, node, cluster, prepared) == null) {
                return new Placement(node, diagnosis, 0);
            }
        }
        int enough = enough(nodes.size());
        List<NodeInfo> feasible = new ArrayList<>();
        int looked = 0;
        while (looked < nodes.size() && feasible.size() < enough) {
            NodeInfo node = nodes.get((start + looked) % nodes.size());
            Refusal refusal = verdict(pod, node, cluster, prepared);
            if (refusal == null) {
                feasible.add(node);
            } else {
                diagnosis.add(node.name(), refusal.plugin(), refusal.verdict());
            }
            looked++;
        }
        return new Placement(choose(pod, feasible, cluster, random), diagnosis, looked);
    }

    /** A filter plugin, prepared for one pod. */
    private record Prepared(String plugin, FilterPlugin.NodeFilter filter) {}

    private List<Prepared> prepare(PodInfo pod, Snapshot cluster) {
        List<Prepared> prepared = new ArrayList<>();
        for (FilterPlugin plugin : filters) {
            FilterPlugin.NodeFilter first = plugin.narrow(pod);
            if (first != null) {
                prepared.addFirst(new Prepared(plugin.name(), first));
            }
            FilterPlugin.NodeFilter filter = plugin.prepare(pod, cluster);
            if (filter != null) {
                prepared.add(new Prepared(plugin.name(), filter));
            }
        }
        return prepared;
    }

    /** The reason why a node doesn't fit, and the plugin that gave it. */
    private record Refusal(String plugin, Verdict verdict) {}

    /**
     * Checks a node. The pod must fit both with and without the pods that the node is reserved for:
     * these aren't there yet, and may never be.
     *
     * @return null if it fits
     */
    private @Nullable Refusal verdict(
            PodInfo pod, NodeInfo node, Snapshot cluster, List<Prepared> prepared) {
        List<PodInfo> before = cluster.before(pod, node.name());
        if (!before.isEmpty()) {
            NodeInfo full = node;
            for (PodInfo other : before) {
                full = full.with(other);
            }
            Refusal refusal =
                    verdict(
                            dependsOn(pod, before, cluster)
                                    ? prepare(pod, cluster.with(full))
                                    : prepared,
                            full);
            if (refusal != null) {
                return refusal;
            }
        }
        return verdict(prepared, node);
    }

    private static @Nullable Refusal verdict(List<Prepared> filters, NodeInfo node) {
        for (Prepared one : filters) {
            Verdict verdict = one.filter().test(node);
            if (!verdict.fits()) {
                return new Refusal(one.plugin(), verdict);
            }
        }
        return null;
    }

    /** Whether a pod fits a changed node, in a cluster that is otherwise the same. */
    public Verdict fits(PodInfo pod, NodeInfo node, Snapshot cluster) {
        return fits(pod, node, cluster, prepare(pod, cluster.with(node)));
    }

    private Verdict fits(PodInfo pod, NodeInfo node, Snapshot cluster, List<Prepared> prepared) {
        Refusal refusal = verdict(pod, node, cluster, prepared);
        return refusal == null ? Verdict.FITS : refusal.verdict();
    }

    /** As {@link #fits}, for many checks of a node that has lost some of these pods. */
    public FilterPlugin.NodeFilter afterEvicting(
            List<PodInfo> victims, PodInfo pod, Snapshot cluster) {
        if (dependsOn(pod, victims, cluster)) {
            return node -> fits(pod, node, cluster);
        }
        List<Prepared> prepared = prepare(pod, cluster);
        return node -> fits(pod, node, cluster, prepared);
    }

    /** Preparing reads all nodes, so it is repeated only for pods that make a difference. */
    private boolean dependsOn(PodInfo pod, List<PodInfo> others, Snapshot cluster) {
        return filters.stream().anyMatch(plugin -> plugin.dependsOn(pod, others, cluster));
    }

    /**
     * How many fitting nodes are enough: all up to 100, then a share that shrinks as the cluster
     * grows.
     */
    int enough(int nodes) {
        if (nodes < ENOUGH_NODES || percentageOfNodes >= 100) {
            return nodes;
        }
        int percentage =
                percentageOfNodes > 0
                        ? percentageOfNodes
                        : Math.max(LEAST_PERCENTAGE, 50 - nodes / 125);
        return Math.max(ENOUGH_NODES, nodes * percentage / 100);
    }

    private @Nullable NodeInfo choose(
            PodInfo pod, List<NodeInfo> feasible, Snapshot cluster, RandomGenerator random) {
        if (feasible.size() <= 1) {
            return feasible.isEmpty() ? null : feasible.getFirst();
        }
        long[] totals = new long[feasible.size()];
        for (Weighted weighted : scores) {
            long[] own = weighted.plugin().score(pod, feasible, cluster);
            for (int i = 0; own != null && i < totals.length; i++) {
                totals[i] += own[i] * weighted.weight();
            }
        }
        int best = 0;
        int equal = 1;
        for (int i = 1; i < totals.length; i++) {
            if (totals[i] > totals[best]) {
                best = i;
                equal = 1;
            } else if (totals[i] == totals[best] && random.nextInt(++equal) == 0) {
                best = i;
            }
        }
        return feasible.get(best);
    }
}
