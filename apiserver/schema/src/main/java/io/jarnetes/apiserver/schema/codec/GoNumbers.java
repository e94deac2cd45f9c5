package io.jarnetes.apiserver.schema.codec;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;

/** The numbers of untyped JSON as Go holds them: integers of 64 bits, and doubles for the rest. */
public final class GoNumbers {

    private GoNumbers() {}

    /**
     * Converts the numbers of a tree; a container is changed in place.
     *
     * @throws DecodeException for a number that is too large for a double
     */
    public static JsonNode of(JsonNode node) throws DecodeException {
        if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, of(list.get(i)));
            }
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            JsonNode converted = of(each.getValue());
            if (converted != each.getValue()) {
                each.setValue(converted);
            }
        }
        if (!node.isNumber()
                || node.isDouble()
                || (node.isIntegralNumber() && node.canConvertToLong())) {
            return node;
        }
        double number = node.numberValue().doubleValue();
        if (Double.isInfinite(number)) {
            throw new DecodeException(
                    "json: cannot unmarshal number "
                            + node.asString().replace("E+", "e")
                            + " into Go value of type float64");
        }
        return DoubleNode.valueOf(number);
    }
}
