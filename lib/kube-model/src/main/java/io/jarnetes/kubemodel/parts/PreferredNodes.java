package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Nodes that a pod prefers, and with which weight (a PreferredSchedulingTerm). */
public record PreferredNodes(JsonNode tree) {

    /** The field of an affinity that holds preferences; nodes and pods have the same. */
    static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    /**
     * @param affinity a node affinity; may be missing
     */
    public static List<PreferredNodes> of(JsonNode affinity) {
        return Trees.all(affinity.path(PREFERRED), PreferredNodes::new);
    }

    public int weight() {
        return Trees.integer(tree, 0, "weight");
    }

    public NodeSelector.Term term() {
        return NodeSelector.Term.of(tree.path("preference"));
    }
}
