package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Requirement;
import io.jarnetes.kubemodel.parts.PreferredNodes;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.ScorePlugin;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** spec.nodeSelector and spec.affinity.nodeAffinity, and the node affinity that a profile adds. */
final class NodeAffinity implements FilterPlugin, ScorePlugin {

    private static final Verdict REFUSED =
            Verdict.unresolvable("node(s) didn't match Pod's node affinity/selector");
    private static final Verdict NOT_NAMED =
            Verdict.unresolvable("node(s) didn't satisfy plugin(s) [NodeAffinity]");

    private static final Verdict REFUSED_BY_PROFILE =
            Verdict.unresolvable("node(s) didn't match scheduler-enforced node affinity");

    /** A PreferredSchedulingTerm. */
    private record Preference(NodeSelector.Term term, int weight) {

        static Preference of(PreferredNodes nodes) {
            return new Preference(nodes.term(), nodes.weight());
        }
    }

    private final JsonNode added;

    /**
     * @param added a node affinity that applies to all pods; a missing node for none
     */
    NodeAffinity(JsonNode added) {
        this.added = added;
    }

    @Override
    public String name() {
        return "NodeAffinity";
    }

    @Override
    public @Nullable String refuse(PodInfo pod, Snapshot cluster) {
        Set<String> named = named(pod);
        return named != null && named.isEmpty() ? "pod affinity terms conflict" : null;
    }

    @Override
    public @Nullable NodeFilter narrow(PodInfo pod) {
        Set<String> named = named(pod);
        return named == null
                ? null
                : node -> named.contains(node.name()) ? Verdict.FITS : NOT_NAMED;
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        NodeFilter own = ofPod(pod);
        JsonNode required = added.path(RequiredNodeAffinity.REQUIRED);
        if (!required.isObject()) {
            return own;
        }
        NodeSelector enforced = NodeSelector.of(required);
        return node -> {
            if (!enforced.matches(node.name(), node.labels())) {
                return REFUSED_BY_PROFILE;
            }
            return own == null ? Verdict.FITS : own.test(node);
        };
    }

    /** The filter of the pod's own rules; null if it has none. */
    static @Nullable NodeFilter ofPod(PodInfo pod) {
        RequiredNodeAffinity required = RequiredNodeAffinity.of(pod.pod().spec());
        if (required.isEmpty()) {
            return null;
        }
        return node -> required.matches(node.name(), node.labels()) ? Verdict.FITS : REFUSED;
    }

    /**
     * The nodes that the pod's terms select by metadata.name; null if a term isn't limited to named
     * nodes.
     */
    private static @Nullable Set<String> named(PodInfo pod) {
        JsonNode required =
                pod.pod().at("spec", "affinity", "nodeAffinity", RequiredNodeAffinity.REQUIRED);
        if (required.path("nodeSelectorTerms").isEmpty()) {
            return null;
        }
        Set<String> names = new HashSet<>();
        for (NodeSelector.Term term : NodeSelector.of(required).terms()) {
            List<Requirement> lists =
                    term.names().stream()
                            .filter(name -> name.operator() == Requirement.Operator.IN)
                            .toList();
            if (lists.isEmpty()) {
                return null;
            }
            Set<String> common = new HashSet<>(lists.getFirst().values());
            lists.forEach(list -> common.retainAll(list.values()));
            names.addAll(common);
        }
        return names;
    }

    @Override
    public long @Nullable [] score(PodInfo pod, List<NodeInfo> nodes, Snapshot cluster) {
        List<Preference> preferred = new ArrayList<>();
        pod.pod().preferredNodes().forEach(each -> preferred.add(Preference.of(each)));
        PreferredNodes.of(added).forEach(each -> preferred.add(Preference.of(each)));
        if (preferred.isEmpty()) {
            return null;
        }
        long[] scores = new long[nodes.size()];
        for (int i = 0; i < scores.length; i++) {
            NodeInfo node = nodes.get(i);
            for (Preference preference : preferred) {
                if (preference.term.matches(node.name(), node.labels())) {
                    scores[i] += preference.weight;
                }
            }
        }
        return ScorePlugin.normalized(scores, false);
    }
}
