package io.jarnetes.apiserver.server.patch;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** Equality of trees by value: 1 is 1, whatever kind of number node holds it. */
public final class JsonEquality {
    private JsonEquality() {}

    public static boolean equal(JsonNode a, JsonNode b) {
        return a.equals(JsonEquality::compare, b);
    }

    private static int compare(JsonNode a, JsonNode b) {
        if (a.isNumber() && b.isNumber()) {
            return Trees.compareNumbers(a, b);
        }
        return a.equals(b) ? 0 : 1;
    }

    /** Equality as in Go, where an integer differs from each floating-point number. */
    public static boolean identical(JsonNode a, JsonNode b) {
        return a.equals(
                (x, y) -> x.isIntegralNumber() == y.isIntegralNumber() ? compare(x, y) : 1, b);
    }
}
