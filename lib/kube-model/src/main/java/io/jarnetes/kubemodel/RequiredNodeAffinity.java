package io.jarnetes.kubemodel;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The requirements of a pod's {@code nodeSelector} and of its required node affinity, which a node
 * must both meet.
 *
 * @param affinity null where the pod has none
 */
public record RequiredNodeAffinity(LabelSelector labels, @Nullable NodeSelector affinity) {

    /** The field of a node affinity that holds its hard requirements. */
    public static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    /**
     * @param podSpec the spec of a pod or of a pod template
     */
    public static RequiredNodeAffinity of(JsonNode podSpec) {
        JsonNode required = Trees.at(podSpec, "affinity", "nodeAffinity", REQUIRED);
        return new RequiredNodeAffinity(
                LabelSelector.ofLabels(podSpec.path("nodeSelector")),
                required.isObject() ? NodeSelector.of(required) : null);
    }

    /** Whether every node meets it. */
    public boolean isEmpty() {
        return labels.isEverything() && affinity == null;
    }

    public boolean matches(String node, Map<String, String> nodeLabels) {
        return labels.matches(nodeLabels)
                && (affinity == null || affinity.matches(node, nodeLabels));
    }
}
