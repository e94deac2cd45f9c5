package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Other pods that a pod wants near it, or away from it. */
public record PodAffinityTerm(JsonNode tree) {

    /**
     * @param affinity a pod's affinity or anti-affinity to other pods
     */
    public static List<PodAffinityTerm> required(JsonNode affinity) {
        return Trees.all(affinity.path(RequiredNodeAffinity.REQUIRED), PodAffinityTerm::new);
    }

    /** The label whose value says which nodes are near each other. */
    public String topologyKey() {
        return Trees.text(tree, "topologyKey");
    }

    public LabelSelector selector() {
        return LabelSelector.of(tree.path("labelSelector"));
    }

    /** The namespaces of those pods, by name. */
    public List<String> namespaces() {
        return Trees.texts(tree, "namespaces");
    }

    /** Whether namespaces are also chosen by their labels. */
    public boolean selectsNamespaces() {
        return Trees.present(tree, "namespaceSelector");
    }

    public LabelSelector namespaceSelector() {
        return LabelSelector.of(tree.path("namespaceSelector"));
    }
}
