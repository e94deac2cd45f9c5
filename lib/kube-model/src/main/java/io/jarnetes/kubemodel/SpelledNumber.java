package io.jarnetes.kubemodel;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonParser.NumberType;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;

/**
 * A JSON number that isn't an int64, with its text. Go reads it as a float64, and so it compares
 * and computes. But a quantity, raw JSON and an error message keep the text, and {@link GoJson}
 * writes it. A number beyond float64 is infinite.
 */
public final class SpelledNumber extends DoubleNode {
    private static final long serialVersionUID = 1L;

    /** With a sign. Longer ones aren't converted, which would take quadratic time. */
    private static final int MAX_LONG_LENGTH = 20;

    private final String text;

    private SpelledNumber(String text) {
        super(Double.parseDouble(text));
        this.text = text;
    }

    /** The number at the parser's position: a long if Go reads it as an int64. */
    public static JsonNode read(JsonParser parser) {
        boolean isLong =
                parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                        && parser.getStringLength() <= MAX_LONG_LENGTH
                        && parser.getNumberType() != NumberType.BIG_INTEGER;
        return isLong
                ? LongNode.valueOf(parser.getLongValue())
                : new SpelledNumber(parser.getString());
    }

    String text() {
        return text;
    }
}
