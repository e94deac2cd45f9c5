package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.text.GoFloat;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;

/** The numbers of untyped JSON as Go holds them: integers of 64 bits, and doubles for the rest. */
public final class GoNumbers {
    private GoNumbers() {}

    /**
     * Converts the numbers of a tree as Go's parser does; a container is changed in place.
     *
     * @throws DecodeException for a number that is too large for a double
     */
    public static JsonNode of(JsonNode node) throws DecodeException {
        checkFinite(node);
        // Adding zero drops the sign of -0, which is an integer when it is read from storage.
        return map(node, number -> DoubleNode.valueOf(number.doubleValue() + 0.0));
    }

    /**
     * A copy of a tree as it is after Go has parsed it, written it and parsed it again: keys are
     * sorted, and 1.0 is an integer. A number that is too large for a double stays as it is.
     */
    public static JsonNode rewritten(JsonNode node) {
        return map(GoJson.sorted(node), number -> rewritten(number.doubleValue()));
    }

    static JsonNode rewritten(double value) {
        boolean isLong = value == Math.rint(value) && Math.abs(value) < 0x1p63;
        return isLong
                ? LongNode.valueOf(Long.parseLong(GoFloat.json(value)))
                : DoubleNode.valueOf(value);
    }

    /** Refuses a tree that has a number which is too large for a double. */
    public static void checkFinite(JsonNode node) throws DecodeException {
        if (node.isNumber() && !isFinite(node)) {
            throw new DecodeException(
                    "json: cannot unmarshal number "
                            + GoJson.number(node)
                            + " into Go value of type float64");
        }
        for (JsonNode child : node) {
            checkFinite(child);
        }
    }

    static boolean isFinite(JsonNode number) {
        return number.isLong() || Double.isFinite(number.numberValue().doubleValue());
    }

    /** Replaces the finite numbers that aren't an int64. */
    private static JsonNode map(JsonNode node, UnaryOperator<JsonNode> change) {
        if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, map(list.get(i), change));
            }
        }
        for (var each : node.properties()) {
            JsonNode converted = map(each.getValue(), change);
            if (converted != each.getValue()) {
                each.setValue(converted);
            }
        }
        boolean stays =
                !node.isNumber()
                        || (node.isIntegralNumber() && node.canConvertToLong())
                        || !isFinite(node);
        return stays ? node : change.apply(node);
    }
}
