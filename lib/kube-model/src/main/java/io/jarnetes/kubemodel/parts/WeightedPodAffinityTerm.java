package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Other pods that a pod prefers near it, or away from it, and with which weight. */
public record WeightedPodAffinityTerm(JsonNode tree) {

    /**
     * @param affinity a pod's affinity or anti-affinity to other pods
     */
    public static List<WeightedPodAffinityTerm> preferred(JsonNode affinity) {
        return Trees.all(affinity.path(PreferredNodes.PREFERRED), WeightedPodAffinityTerm::new);
    }

    public int weight() {
        return Trees.integer(tree, 0, "weight");
    }

    public PodAffinityTerm term() {
        return new PodAffinityTerm(tree.path("podAffinityTerm"));
    }
}
