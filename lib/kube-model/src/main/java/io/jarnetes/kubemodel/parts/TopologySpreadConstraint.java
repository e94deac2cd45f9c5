package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** How evenly pods are to be spread over zones, hosts or whatever a label tells apart. */
public record TopologySpreadConstraint(JsonNode tree) {

    public String topologyKey() {
        return Trees.text(tree, "topologyKey");
    }

    /** {@code DoNotSchedule} or {@code ScheduleAnyway}. */
    public String whenUnsatisfiable() {
        return Trees.text(tree, "whenUnsatisfiable");
    }

    public int maxSkew() {
        return Trees.integer(tree, 1, "maxSkew");
    }

    public int minDomains() {
        return Trees.integer(tree, 1, "minDomains");
    }

    public LabelSelector selector() {
        return LabelSelector.of(tree.path("labelSelector"));
    }

    /** Only pods count that have the same values of these labels as the pod itself. */
    public List<String> matchLabelKeys() {
        return Trees.texts(tree, "matchLabelKeys");
    }

    /** Whether nodes count even if the pod's node affinity rules them out. */
    public boolean ignoresAffinity() {
        return Trees.text(tree, "nodeAffinityPolicy").equals("Ignore");
    }

    /** Whether nodes whose taints the pod doesn't tolerate are left out. */
    public boolean honorsTaints() {
        return Trees.text(tree, "nodeTaintsPolicy").equals("Honor");
    }
}
