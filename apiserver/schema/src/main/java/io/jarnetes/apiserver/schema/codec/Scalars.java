package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.text.GoBase64;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Values that have an UnmarshalJSON of their own in Go. */
final class Scalars {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private Scalars() {}

    /** Standard base64; line breaks inside are dropped, as in Go. */
    static JsonNode bytes(String text) throws DecodeException {
        try {
            return NODES.stringNode(Base64.getEncoder().encodeToString(GoBase64.decode(text)));
        } catch (IllegalArgumentException e) {
            throw new DecodeException(String.valueOf(e.getMessage()));
        }
    }

    static JsonNode quantity(JsonNode raw) throws DecodeException {
        String text = raw.isString() ? raw.stringValue().strip() : raw.toString();
        try {
            return NODES.stringNode(Quantity.parse(text).text());
        } catch (NumberFormatException e) {
            throw new DecodeException(String.valueOf(e.getMessage()));
        }
    }

    static JsonNode time(JsonNode raw, boolean micro) throws DecodeException {
        String text = raw.stringValue();
        if (micro ? GoTime.isPlainMicros(text) : GoTime.isPlainSeconds(text)) {
            // The text is in the form that we write. Stored objects are read very often, so skip
            // the parser.
            return raw;
        }
        return NODES.stringNode(
                GoTime.checked(micro ? GoTime.parseMicro(text) : GoTime.parse(text), micro));
    }

    /** JSON has no form for an infinite number, so nobody could read an object with one. */
    static double finite(JsonNode number) throws DecodeException {
        double value = number.numberValue().doubleValue();
        if (!Double.isFinite(value)) {
            throw new DecodeException(
                    "json: cannot unmarshal number "
                            + number.asString().replace("E+", "e")
                            + " into Go value of type float64");
        }
        return value;
    }

    static JsonNode intOrString(JsonNode raw) throws DecodeException {
        if (raw.isString()) {
            return raw;
        }
        if (!raw.isIntegralNumber() || !raw.canConvertToInt()) {
            throw intoGoValue(raw, "int32");
        }
        return NODES.numberNode(raw.longValue());
    }

    private static DecodeException intoGoValue(JsonNode raw, String goType) {
        String kind =
                switch (raw.getNodeType()) {
                    case STRING -> "string";
                    case NUMBER -> goType.equals("string") ? "number" : "number " + raw;
                    case BOOLEAN -> "bool";
                    case ARRAY -> "array";
                    default -> "object";
                };
        return new DecodeException(
                "json: cannot unmarshal " + kind + " into Go value of type " + goType);
    }
}
