package io.jarnetes.scheduler.plugins;

import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.PodTerm;
import io.jarnetes.scheduler.framework.ScorePlugin;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * spec.affinity.podAffinity and podAntiAffinity, both of the pod and of running pods.
 *
 * @param hardWeight the weight in the score of a running pod's required affinity
 * @param ignorePreferred whether preferences of running pods are ignored for a pod without
 *     preferences
 */
record InterPodAffinity(int hardWeight, boolean ignorePreferred)
        implements FilterPlugin, ScorePlugin {

    private static final Verdict AFFINITY_NOT_MATCHED =
            Verdict.unresolvable("node(s) didn't match pod affinity rules");
    private static final Verdict ANTI_AFFINITY_NOT_MATCHED =
            Verdict.unschedulable("node(s) didn't match pod anti-affinity rules");
    private static final Verdict EXISTING_NOT_SATISFIED =
            Verdict.unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");

    /** A topology domain: all nodes with this label. */
    private record Domain(String key, String value) {}

    @Override
    public String name() {
        return "InterPodAffinity";
    }

    @Override
    public boolean dependsOn(PodInfo pod, List<PodInfo> others, Snapshot cluster) {
        return others.stream()
                .anyMatch(other ->
                        selects(pod.affinity().requiredAffinity(), other, cluster)
                                || selects(pod.affinity().requiredAntiAffinity(), other, cluster)
                                || selects(other.affinity().requiredAntiAffinity(), pod, cluster));
    }

    private static boolean selects(List<PodTerm> terms, PodInfo pod, Snapshot cluster) {
        return terms.stream().anyMatch(term -> term.matches(pod, cluster));
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        List<PodTerm> affinity = pod.affinity().requiredAffinity();
        List<PodTerm> anti = pod.affinity().requiredAntiAffinity();
        Set<Domain> forbidden = forbiddenByOthers(pod, cluster);
        if (affinity.isEmpty() && anti.isEmpty() && forbidden.isEmpty()) {
            return null;
        }
        Set<Domain> near = new HashSet<>();
        Set<Domain> far = new HashSet<>();
        boolean asks = !affinity.isEmpty() || !anti.isEmpty();
        String scope = pod.affinity().scope();
        for (NodeInfo node : cluster.nodes()) {
            for (PodInfo other : asks ? node.pods().in(scope) : List.<PodInfo>of()) {
                if (!affinity.isEmpty()
                        && affinity.stream().allMatch(term -> term.matches(other, cluster))) {
                    affinity.forEach(term -> addDomain(near, node, term));
                }
                for (PodTerm term : anti) {
                    if (term.matches(other, cluster)) {
                        addDomain(far, node, term);
                    }
                }
            }
        }
        // The first pod of a group has no other pod to join yet, so it fits if it matches its own
        // terms.
        boolean first =
                near.isEmpty() && affinity.stream().allMatch(term -> term.matches(pod, cluster));
        return node -> {
            if (!joins(node, affinity, near, first)) {
                return AFFINITY_NOT_MATCHED;
            }
            if (touches(node, far)) {
                return ANTI_AFFINITY_NOT_MATCHED;
            }
            return touches(node, forbidden) ? EXISTING_NOT_SATISFIED : Verdict.FITS;
        };
    }

    private static Set<Domain> forbiddenByOthers(PodInfo pod, Snapshot cluster) {
        Set<Domain> forbidden = new HashSet<>();
        for (NodeInfo node : cluster.nodes()) {
            for (PodInfo other : node.withAffinity().selectingIn(pod.namespace())) {
                for (PodTerm term : other.affinity().requiredAntiAffinity()) {
                    if (term.matches(pod, cluster)) {
                        addDomain(forbidden, node, term);
                    }
                }
            }
        }
        return forbidden;
    }

    private static void addDomain(Set<Domain> to, NodeInfo node, PodTerm term) {
        String value = node.labels().get(term.topologyKey());
        if (value != null) {
            to.add(new Domain(term.topologyKey(), value));
        }
    }

    private static boolean joins(
            NodeInfo node, List<PodTerm> affinity, Set<Domain> near, boolean first) {
        for (PodTerm term : affinity) {
            String value = node.labels().get(term.topologyKey());
            if (value == null || !first && !near.contains(new Domain(term.topologyKey(), value))) {
                return false;
            }
        }
        return true;
    }

    private static boolean touches(NodeInfo node, Set<Domain> domains) {
        return !domains.isEmpty() && domainsOf(node).anyMatch(domains::contains);
    }

    /** A node has a few labels, while there may be as many domains as nodes. */
    private static Stream<Domain> domainsOf(NodeInfo node) {
        return node.labels().entrySet().stream()
                .map(label -> new Domain(label.getKey(), label.getValue()));
    }

    @Override
    public long @Nullable [] score(PodInfo pod, List<NodeInfo> nodes, Snapshot cluster) {
        if (ignorePreferred && pod.affinity().isEmpty()) {
            return null;
        }
        Map<Domain, Long> weights = weights(pod, cluster);
        if (weights.isEmpty()) {
            return null;
        }
        long[] raw = new long[nodes.size()];
        for (int i = 0; i < raw.length; i++) {
            raw[i] =
                    domainsOf(nodes.get(i))
                            .mapToLong(domain -> weights.getOrDefault(domain, 0L))
                            .sum();
        }
        return stretched(raw);
    }

    private Map<Domain, Long> weights(PodInfo pod, Snapshot cluster) {
        List<PodTerm> wanted = pod.affinity().preferredAffinity();
        List<PodTerm> unwanted = pod.affinity().preferredAntiAffinity();
        boolean asks = !wanted.isEmpty() || !unwanted.isEmpty();
        String scope = pod.affinity().scope();
        Map<Domain, Long> weights = new HashMap<>();
        for (NodeInfo node : cluster.nodes()) {
            for (PodInfo other : asks ? node.pods().in(scope) : List.<PodInfo>of()) {
                add(weights, node, wanted, other, cluster, 1);
                add(weights, node, unwanted, other, cluster, -1);
            }
            for (PodInfo other : node.withAffinity().selectingIn(pod.namespace())) {
                PodTerm.Affinity own = other.affinity();
                add(weights, node, own.preferredAffinity(), pod, cluster, 1);
                add(weights, node, own.preferredAntiAffinity(), pod, cluster, -1);
                for (PodTerm term : own.requiredAffinity()) {
                    if (term.matches(pod, cluster)) {
                        add(weights, node, term, hardWeight);
                    }
                }
            }
        }
        return weights;
    }

    private static void add(
            Map<Domain, Long> weights,
            NodeInfo node,
            List<PodTerm> terms,
            PodInfo target,
            Snapshot cluster,
            int sign) {
        for (PodTerm term : terms) {
            if (term.matches(target, cluster)) {
                add(weights, node, term, sign * term.weight());
            }
        }
    }

    private static void add(Map<Domain, Long> weights, NodeInfo node, PodTerm term, long weight) {
        String value = node.labels().get(term.topologyKey());
        if (value != null) {
            weights.merge(new Domain(term.topologyKey(), value), weight, Long::sum);
        }
    }

    /** Scales the scores so that the lowest becomes 0 and the highest the maximum. */
    private static long[] stretched(long[] raw) {
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (long value : raw) {
            least = Math.min(least, value);
            most = Math.max(most, value);
        }
        long[] scores = new long[raw.length];
        for (int i = 0; i < raw.length; i++) {
            scores[i] = most == least ? 0 : MAX_SCORE * (raw[i] - least) / (most - least);
        }
        return scores;
    }
}
