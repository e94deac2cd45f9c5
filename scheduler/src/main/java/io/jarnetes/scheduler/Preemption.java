package io.jarnetes.scheduler;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.workloads.PodDisruptionBudget;
import io.jarnetes.scheduler.framework.Diagnosis;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pods of lower priority that must be evicted to make room for a pod; pure. The node
 * where the fewest disruption budgets are violated wins, then the one whose most important victim
 * has the lowest priority, then the lowest sum of priorities, then the fewest victims, then the
 * most recently started.
 */
final class Preemption {

    private static final String NOT_HELPFUL = "Preemption is not helpful for scheduling";
    private static final String NO_VICTIMS = "No preemption victims found for incoming pod";

    /**
     * @param node null if eviction doesn't help
     * @param victims the pods to evict from it
     * @param message where eviction helps, or why it doesn't
     * @param tried whether preemption was tried; false if the pod may not preempt, or not again yet
     */
    record Result(@Nullable NodeInfo node, List<PodInfo> victims, String message, boolean tried) {}

    /**
     * @param violations how many of the victims a disruption budget protects
     */
    private record Candidate(NodeInfo node, List<PodInfo> victims, int violations) {

        long highest() {
            return victims.stream().mapToLong(PodInfo::priority).max().orElse(Long.MIN_VALUE);
        }

        /** The earliest start among its victims of the highest priority. */
        Instant oldest() {
            long highest = highest();
            return victims.stream()
                    .filter(pod -> pod.priority() == highest)
                    .map(Preemption::started)
                    .min(Comparator.naturalOrder())
                    .orElse(Instant.MIN);
        }

        long sum() {
            // Shifted so that all are positive, as upstream does: otherwise additional victims with
            // negative priorities would make the sum better.
            return victims.stream().mapToLong(pod -> pod.priority() + (1L << 31)).sum();
        }
    }

    private Preemption() {}

    static Result find(PodInfo pod, Profile profile, Snapshot cluster, Diagnosis diagnosis) {
        if (profile.limits().candidates() == 0 && profile.limits().candidatePercentage() == 0) {
            return none("preemption: disabled in this profile.", false);
        }
        if (!pod.pod().preempts()) {
            return none("preemption: not eligible due to preemptionPolicy=Never.", false);
        }
        if (waits(pod, cluster, diagnosis)) {
            return none(
                    "preemption: not eligible due to a terminating pod on the nominated node.",
                    false);
        }
        List<Candidate> candidates = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        List<NodeInfo> nodes = cluster.nodes();
        int enough = profile.limits().candidates(nodes.size());
        // In large clusters only some nodes are tried, so start at a different one for each pod.
        int start = enough < nodes.size() ? Math.floorMod(pod.uid().hashCode(), nodes.size()) : 0;
        for (int i = 0; i < nodes.size() && !isEnough(candidates, enough); i++) {
            NodeInfo node = nodes.get((start + i) % nodes.size());
            Verdict verdict = diagnosis.nodes().get(node.name());
            if (verdict == null || !verdict.resolvable()) {
                reasons.add(NOT_HELPFUL);
                continue;
            }
            candidate(pod, node, profile, cluster, reasons).ifPresent(candidates::add);
        }
        return candidates.stream()
                .min(
                        Comparator.comparingInt(Candidate::violations)
                                .thenComparingLong(Candidate::highest)
                                .thenComparingLong(Candidate::sum)
                                .thenComparingInt(candidate -> candidate.victims().size())
                                .thenComparing(Candidate::oldest, Comparator.reverseOrder()))
                .map(best -> new Result(best.node(), best.victims(), message(best), true))
                .orElseGet(() -> none(message(cluster.nodes().size(), reasons), true));
    }

    /** Like upstream, continues as long as every candidate would violate a disruption budget. */
    private static boolean isEnough(List<Candidate> candidates, int enough) {
        return candidates.size() >= enough
                && candidates.stream().anyMatch(each -> each.violations() == 0);
    }

    private static Result none(String message, boolean tried) {
        return new Result(null, List.of(), message, tried);
    }

    private static String message(Candidate best) {
        return "preemption: found a potential placement for pod on node %s, preempting %d victims"
                .formatted(best.node().name(), best.victims().size());
    }

    private static String message(int nodes, List<String> reasons) {
        return "preemption: 0/" + nodes + " nodes are available:" + Diagnosis.histogram(reasons);
    }

    /** Whether victims of an earlier preemption for this pod are still terminating. */
    private static boolean waits(PodInfo pod, Snapshot cluster, Diagnosis diagnosis) {
        String nominated = pod.nominatedNode();
        Verdict verdict = diagnosis.nodes().get(nominated);
        if (nominated.isEmpty() || verdict != null && !verdict.resolvable()) {
            return false;
        }
        return cluster.nodes().stream()
                .filter(node -> node.name().equals(nominated))
                .flatMap(node -> node.pods().stream())
                .anyMatch(other -> other.priority() < pod.priority() && preempted(other.pod()));
    }

    private static boolean preempted(KubeObject pod) {
        Condition target = pod.condition("DisruptionTarget");
        return pod.deleting() && target.isTrue() && target.reason().equals("PreemptionByScheduler");
    }

    private static Instant started(PodInfo pod) {
        return pod.pod().startTime().orElse(Instant.MAX);
    }

    /** Higher priority first; among equals, those that have run longer. */
    private static final Comparator<PodInfo> IMPORTANCE =
            Comparator.comparingInt((PodInfo other) -> -other.priority())
                    .thenComparing(Preemption::started);

    /**
     * A minimal set of victims on a node: the pod wouldn't fit if any of them stayed. Pods that a
     * budget protects are spared first, then those of higher priority.
     *
     * @param reasons gets the reason if eviction doesn't help
     */
    private static Optional<Candidate> candidate(
            PodInfo pod, NodeInfo node, Profile profile, Snapshot cluster, List<String> reasons) {
        List<PodInfo> lower = new ArrayList<>(node.pods().below(pod.priority()));
        lower.sort(IMPORTANCE);
        if (lower.isEmpty()) {
            reasons.add(NO_VICTIMS);
            return Optional.empty();
        }
        NodeInfo left = node;
        for (PodInfo other : lower) {
            left = left.without(other);
        }
        FilterPlugin.NodeFilter filter = profile.afterEvicting(lower, pod, cluster);
        Verdict without = filter.test(left);
        if (!without.fits()) {
            reasons.addAll(without.reasons());
            return Optional.empty();
        }
        Set<String> kept = keptByBudgets(lower, cluster.budgets());
        List<PodInfo> order = new ArrayList<>();
        lower.stream().filter(other -> kept.contains(other.uid())).forEach(order::add);
        lower.stream().filter(other -> !kept.contains(other.uid())).forEach(order::add);
        List<PodInfo> victims = new ArrayList<>();
        // All of them are missing from `left` by now; put back each one beside which the pod still
        // fits.
        for (PodInfo other : order) {
            NodeInfo spared = left.with(other);
            if (filter.test(spared).fits()) {
                left = spared;
            } else {
                victims.add(other);
            }
        }
        victims.sort(IMPORTANCE);
        int violations = (int) victims.stream().filter(other -> kept.contains(other.uid())).count();
        return victims.isEmpty()
                ? Optional.empty()
                : Optional.of(new Candidate(node, victims, violations));
    }

    /**
     * The UIDs of pods whose eviction would exceed a disruption budget, if those before them in the
     * list are evicted too.
     */
    private static Set<String> keptByBudgets(
            List<PodInfo> pods, List<PodDisruptionBudget> budgets) {
        Set<String> kept = new HashSet<>();
        Map<String, Integer> allowed = new HashMap<>();
        for (PodInfo pod : pods) {
            if (pod.labels().isEmpty()) {
                // Upstream never applies a budget to a pod without labels, whatever its selector.
                continue;
            }
            for (PodDisruptionBudget budget : budgets) {
                LabelSelector selector = budget.selector();
                if (!budget.namespace().equals(pod.namespace())
                        || selector.isEverything()
                        || !selector.matches(pod.labels())
                        || budget.evictedAt(pod.pod().name()).isPresent()) {
                    continue;
                }
                int left = allowed.getOrDefault(budget.key(), budget.disruptionsAllowed()) - 1;
                allowed.put(budget.key(), left);
                if (left < 0) {
                    kept.add(pod.uid());
                }
            }
        }
        return kept;
    }
}
