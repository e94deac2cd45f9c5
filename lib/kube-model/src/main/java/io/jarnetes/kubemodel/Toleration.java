package io.jarnetes.kubemodel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod's toleration. An empty key with Exists tolerates every taint, an empty effect every effect.
 *
 * @param seconds how long a NoExecute taint is tolerated; null for no limit
 */
public record Toleration(
        String key, String operator, String value, String effect, @Nullable Long seconds) {

    public static Toleration of(JsonNode toleration) {
        return new Toleration(
                Trees.text(toleration, "key"),
                Trees.text(toleration, "operator"),
                Trees.text(toleration, "value"),
                Trees.text(toleration, "effect"),
                Trees.present(toleration, "tolerationSeconds")
                        ? toleration.path("tolerationSeconds").asLong(0)
                        : null);
    }

    public static List<Toleration> allOf(JsonNode tolerations) {
        return Trees.all(tolerations, Toleration::of);
    }

    /**
     * Whether it tolerates a taint. Gt and Lt tolerate nothing: upstream compares numbers only
     * behind a feature gate that is off.
     */
    public boolean tolerates(Taint taint) {
        if (!effect.isEmpty() && !effect.equals(taint.effect())) {
            return false;
        }
        if (!key.isEmpty() && !key.equals(taint.key())) {
            return false;
        }
        return switch (operator) {
            case "Exists" -> true;
            case "", "Equal" -> value.equals(taint.value());
            default -> false;
        };
    }

    /** The toleration that applies to a taint: the first one that tolerates it. */
    public static Optional<Toleration> first(List<Toleration> tolerations, Taint taint) {
        for (Toleration toleration : tolerations) {
            if (toleration.tolerates(taint)) {
                return Optional.of(toleration);
            }
        }
        return Optional.empty();
    }

    public static boolean anyTolerates(List<Toleration> tolerations, Taint taint) {
        return first(tolerations, taint).isPresent();
    }

    /** Whether this tolerates all that the other does, for at least as long. */
    public boolean covers(Toleration other) {
        boolean anyValue = operator.equals("Exists");
        boolean keys = key.equals(other.key) || key.isEmpty() && anyValue;
        boolean effects = effect.isEmpty() || effect.equals(other.effect);
        boolean times =
                seconds == null
                        || !effect.equals(Taint.NO_EXECUTE)
                        || other.seconds != null && other.seconds <= seconds;
        // Upstream doesn't take the other's missing operator for Equal here.
        boolean values =
                anyValue
                        || (operator.isEmpty() || operator.equals("Equal"))
                                && other.operator.equals("Equal")
                                && value.equals(other.value);
        return equals(other) || keys && effects && times && values;
    }

    /** Adds tolerations to a pod's spec, and drops each one that another covers. */
    public static void merge(ObjectNode spec, List<JsonNode> more) {
        Map<Toleration, JsonNode> all = new LinkedHashMap<>();
        Stream.concat(Trees.items(spec, "tolerations").stream(), more.stream())
                .forEach(each -> all.putIfAbsent(of(each), each));
        spec.remove("tolerations");
        for (Toleration one : List.copyOf(all.keySet())) {
            if (all.keySet().stream().anyMatch(other -> !other.equals(one) && other.covers(one))) {
                all.remove(one);
            }
        }
        all.values().forEach(each -> Trees.children(spec, "tolerations").add(each.deepCopy()));
    }
}
