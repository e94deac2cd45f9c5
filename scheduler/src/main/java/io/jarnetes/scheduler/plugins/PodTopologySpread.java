package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.parts.TopologySpreadConstraint;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.LabelCounts;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.ScorePlugin;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * spec.topologySpreadConstraints. Pods without any get soft default constraints: upstream's, which
 * spread {@link Snapshot#siblings} over hosts (skew 3) and zones (skew 5), or those of the
 * configuration.
 */
record PodTopologySpread(PluginArguments.Spread defaults) implements FilterPlugin, ScorePlugin {

    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String NOT_MATCHED =
            "node(s) didn't match pod topology spread constraints";

    private static final List<TopologySpreadConstraint> SYSTEM_DEFAULTS =
            List.of(soft(HOSTNAME, 3), soft(ZONE, 5));

    private static final Verdict REFUSED = Verdict.unschedulable(NOT_MATCHED);
    private static final Verdict NO_LABEL =
            Verdict.unresolvable(NOT_MATCHED + " (missing required label)");

    /**
     * One constraint.
     *
     * @param count returns how many matching pods a node has
     * @param eligible whether a node counts
     */
    private record Constraint(
            String key,
            int maxSkew,
            int minDomains,
            boolean selfMatch,
            ToIntFunction<NodeInfo> count,
            Predicate<NodeInfo> eligible) {}

    @Override
    public String name() {
        return "PodTopologySpread";
    }

    private static List<Constraint> constraints(PodInfo pod, String when) {
        return pod.pod().topologySpreadConstraints().stream()
                .filter(one -> one.whenUnsatisfiable().equals(when))
                .map(one -> constraint(pod, one, selector(pod, one)))
                .toList();
    }

    /** The constraint's selector, with the pod's own values for matchLabelKeys. */
    private static LabelSelector selector(PodInfo pod, TopologySpreadConstraint spec) {
        Map<String, String> same = new HashMap<>(pod.labels());
        same.keySet().retainAll(spec.matchLabelKeys());
        return spec.selector().and(same);
    }

    private static Constraint constraint(
            PodInfo pod, TopologySpreadConstraint spec, LabelSelector selector) {
        boolean selfMatch = selector.matches(pod.labels());
        LabelCounts.Query query = LabelCounts.Query.of(pod.namespace(), selector);
        // An empty selector matches the pod itself, but upstream counts no others for it.
        ToIntFunction<NodeInfo> count =
                selector.isEverything() ? _ -> 0 : node -> node.pods().count(query);
        boolean honorTaints = spec.honorsTaints();
        NodeFilter affinity = spec.ignoresAffinity() ? null : NodeAffinity.ofPod(pod);
        Predicate<NodeInfo> eligible =
                node ->
                        (affinity == null || affinity.test(node).fits())
                                && (!honorTaints || tolerated(pod, node));
        return new Constraint(
                spec.topologyKey(), spec.maxSkew(), spec.minDomains(), selfMatch, count, eligible);
    }

    private static boolean tolerated(PodInfo pod, NodeInfo node) {
        for (Taint taint : node.taints()) {
            if (taint.hard() && !Toleration.anyTolerates(pod.tolerations(), taint)) {
                return false;
            }
        }
        return true;
    }

    /**
     * The number of matching pods for each value of the constraint's label, over the eligible
     * nodes.
     */
    private static Map<String, Integer> domains(
            Constraint constraint, List<Constraint> all, List<NodeInfo> nodes) {
        Map<String, Integer> counts = new HashMap<>();
        for (NodeInfo node : nodes) {
            String domain = node.labels().get(constraint.key());
            if (domain == null || !labelled(node, all) || !constraint.eligible().test(node)) {
                continue;
            }
            counts.merge(domain, constraint.count().applyAsInt(node), Integer::sum);
        }
        return counts;
    }

    @Override
    public boolean dependsOn(PodInfo pod, List<PodInfo> others, Snapshot cluster) {
        return !applicable(pod, "DoNotSchedule", cluster).isEmpty();
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        List<Constraint> hard = applicable(pod, "DoNotSchedule", cluster);
        if (hard.isEmpty()) {
            return null;
        }
        List<NodeFilter> filters =
                hard.stream().map(one -> filter(one, domains(one, hard, cluster.nodes()))).toList();
        return node -> {
            for (NodeFilter filter : filters) {
                Verdict verdict = filter.test(node);
                if (!verdict.fits()) {
                    return verdict;
                }
            }
            return Verdict.FITS;
        };
    }

    private static NodeFilter filter(Constraint constraint, Map<String, Integer> counts) {
        // The API defines the least count as 0 while there are fewer domains than minDomains.
        int least =
                counts.size() < constraint.minDomains()
                        ? 0
                        : counts.values().stream().mapToInt(Integer::intValue).min().orElse(0);
        return node -> {
            String domain = node.labels().get(constraint.key());
            if (domain == null) {
                return NO_LABEL;
            }
            int here = counts.getOrDefault(domain, 0) + (constraint.selfMatch() ? 1 : 0);
            return here - least > constraint.maxSkew() ? REFUSED : Verdict.FITS;
        };
    }

    @Override
    public long @Nullable [] score(PodInfo pod, List<NodeInfo> nodes, Snapshot cluster) {
        List<Constraint> soft = applicable(pod, "ScheduleAnyway", cluster);
        boolean lenient = defaults.system() && !constrained(pod);
        if (soft.isEmpty()) {
            return null;
        }
        double[] raw = new double[nodes.size()];
        BitSet ignored = new BitSet();
        for (int i = 0; i < raw.length; i++) {
            if (!lenient && !labelled(nodes.get(i), soft)) {
                ignored.set(i);
            }
        }
        for (Constraint constraint : soft) {
            add(raw, ignored, constraint, soft, nodes, cluster, lenient);
        }
        return inverted(raw, ignored);
    }

    private static boolean labelled(NodeInfo node, List<Constraint> constraints) {
        for (Constraint constraint : constraints) {
            if (!node.labels().containsKey(constraint.key())) {
                return false;
            }
        }
        return true;
    }

    private static int countDomains(Constraint constraint, List<NodeInfo> nodes, BitSet ignored) {
        Set<String> domains = new HashSet<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (!ignored.get(i)) {
                domains.add(nodes.get(i).labels().getOrDefault(constraint.key(), ""));
            }
        }
        return domains.size();
    }

    private static void add(
            double[] raw,
            BitSet ignored,
            Constraint constraint,
            List<Constraint> all,
            List<NodeInfo> nodes,
            Snapshot cluster,
            boolean lenient) {
        boolean byHost = constraint.key().equals(HOSTNAME);
        // Most clusters have no zones, so don't count over all nodes in vain.
        if (nodes.stream().noneMatch(node -> node.labels().containsKey(constraint.key()))) {
            return;
        }
        Map<String, Integer> counts =
                byHost ? Map.of() : domains(constraint, lenient ? List.of() : all, cluster.nodes());
        int size =
                byHost
                        ? raw.length - ignored.cardinality()
                        : countDomains(constraint, nodes, ignored);
        double weight = Math.log(size + 2);
        for (int i = 0; i < raw.length; i++) {
            NodeInfo node = nodes.get(i);
            String domain = node.labels().get(constraint.key());
            if (domain == null || ignored.get(i)) {
                continue;
            }
            int count =
                    byHost ? constraint.count().applyAsInt(node) : counts.getOrDefault(domain, 0);
            // Upstream's formula: a high maxSkew makes the differences between domains matter less.
            raw[i] += count * weight + (constraint.maxSkew() - 1);
        }
    }

    /** Turns numbers of pods into scores, so that few pods score high. */
    private static long[] inverted(double[] raw, BitSet ignored) {
        long most = 0;
        long least = Long.MAX_VALUE;
        for (int i = 0; i < raw.length; i++) {
            if (!ignored.get(i)) {
                most = Math.max(most, Math.round(raw[i]));
                least = Math.min(least, Math.round(raw[i]));
            }
        }
        long[] scores = new long[raw.length];
        for (int i = 0; i < raw.length; i++) {
            if (ignored.get(i)) {
                continue;
            }
            scores[i] =
                    most == 0 ? MAX_SCORE : MAX_SCORE * (most + least - Math.round(raw[i])) / most;
        }
        return scores;
    }

    private static boolean constrained(PodInfo pod) {
        return !pod.pod().topologySpreadConstraints().isEmpty();
    }

    /** The pod's own constraints, or the default ones if it has none. */
    private List<Constraint> applicable(PodInfo pod, String when, Snapshot cluster) {
        if (constrained(pod)) {
            return constraints(pod, when);
        }
        if (cluster.siblings().isEverything()) {
            return List.of();
        }
        return (defaults.system() ? SYSTEM_DEFAULTS : defaults.constraints())
                .stream()
                        .filter(one -> one.whenUnsatisfiable().equals(when))
                        .map(one -> constraint(pod, one, cluster.siblings()))
                        .toList();
    }

    private static TopologySpreadConstraint soft(String key, int maxSkew) {
        return new TopologySpreadConstraint(
                Json.of(
                        "topologyKey",
                        key,
                        "maxSkew",
                        maxSkew,
                        "whenUnsatisfiable",
                        "ScheduleAnyway"));
    }
}
