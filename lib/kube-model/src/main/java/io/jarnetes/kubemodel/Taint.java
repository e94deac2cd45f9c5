package io.jarnetes.kubemodel;

import java.util.List;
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

    /** Whether it prevents scheduling, instead of only discouraging it. */
    public boolean hard() {
        return effect.equals(NO_SCHEDULE) || effect.equals(NO_EXECUTE);
    }
}
