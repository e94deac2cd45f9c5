package io.jarnetes.kubemodel;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Keeps pods without a matching {@link Toleration} away from a node. */
public record Taint(String key, String value, String effect) {

    public static final String NO_SCHEDULE = "NoSchedule";

    /** The effect that also evicts pods from the node. */
    public static final String NO_EXECUTE = "NoExecute";

    public static Taint of(JsonNode taint) {
        return new Taint(
                Trees.text(taint, "key"), Trees.text(taint, "value"), Trees.text(taint, "effect"));
    }

    public static List<Taint> allOf(JsonNode taints) {
        return Trees.all(taints, Taint::of);
    }

    /** The taint without its value: only key and effect identify a taint. */
    public Taint withoutValue() {
        return new Taint(key, "", effect);
    }

    /** When a node got the taint; this isn't part of the taint's identity. */
    public static Optional<Instant> timeAdded(JsonNode taint) {
        return KubeObject.time(taint.path("timeAdded"));
    }

    /** Whether it prevents scheduling, instead of only discouraging it. */
    public boolean hard() {
        return effect.equals(NO_SCHEDULE) || effect.equals(NO_EXECUTE);
    }
}
