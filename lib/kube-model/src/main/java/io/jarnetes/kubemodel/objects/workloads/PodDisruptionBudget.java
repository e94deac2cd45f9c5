package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A PodDisruptionBudget. */
public final class PodDisruptionBudget extends KubeObject {

    public PodDisruptionBudget(KubeObject object) {
        super(object);
    }

    public static List<PodDisruptionBudget> all(List<? extends KubeObject> objects) {
        return objects.stream().map(PodDisruptionBudget::new).toList();
    }

    public LabelSelector selector() {
        return LabelSelector.of(selectorTree());
    }

    public JsonNode selectorTree() {
        return at("spec", "selector");
    }

    /** How many pods must stay available; a number or a percentage. */
    public JsonNode minAvailable() {
        return at("spec", "minAvailable");
    }

    /** How many pods may be unavailable; a number or a percentage. */
    public JsonNode maxUnavailable() {
        return at("spec", "maxUnavailable");
    }

    /** How many pods may be evicted now. */
    public int disruptionsAllowed() {
        return number(0, "status", "disruptionsAllowed");
    }

    /** When the eviction of a pod was allowed, if the pod may still be there. */
    public Optional<Instant> evictedAt(String pod) {
        return time(at("status", "disruptedPods", pod));
    }
}
