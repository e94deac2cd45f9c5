package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.text.GoBase64;
import io.jarnetes.text.GoDuration;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Values that have an UnmarshalJSON of their own in Go. */
final class Scalars {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final int MILLI_DIGITS = 3;

    /** Go's zero time, which it writes as null. */
    private static final String NO_TIME = "0001-01-01T00:00:00Z";

    private static final String NO_MICRO_TIME = "0001-01-01T00:00:00.000000Z";

    private Scalars() {}

    /**
     * The canonical form of a field's bytes, quantity, time or duration.
     *
     * @param raw a string, or any value for a quantity
     * @return a null node for the zero time
     */
    static JsonNode text(TypeSchema in, FieldSchema field, JsonNode raw) throws DecodeException {
        return switch (field.type()) {
            case BYTES -> bytes(raw.stringValue());
            case QUANTITY -> quantity(raw, isResourceList(in, field));
            case TIME, MICRO_TIME -> {
                boolean micro = field.type() == ScalarType.MICRO_TIME;
                JsonNode time = time(raw, micro);
                yield time.stringValue().equals(micro ? NO_MICRO_TIME : NO_TIME)
                        ? NODES.nullNode()
                        : time;
            }
            case DURATION -> duration(raw);
            default -> throw new IllegalArgumentException(field.type() + " isn't a text");
        };
    }

    /** Upstream rounds the lists of the core group's types, wherever those types are used. */
    private static boolean isResourceList(TypeSchema in, FieldSchema field) {
        return field.shape() == Shape.MAP && in.name().startsWith("io.k8s.api.core.v1.");
    }

    private static JsonNode duration(JsonNode raw) throws DecodeException {
        try {
            return NODES.stringNode(GoDuration.format(GoDuration.parse(raw.stringValue())));
        } catch (IllegalArgumentException e) {
            throw new DecodeException(String.valueOf(e.getMessage()));
        }
    }

    /** Standard base64; line breaks inside are dropped, as in Go. */
    private static JsonNode bytes(String text) throws DecodeException {
        try {
            return NODES.stringNode(Base64.getEncoder().encodeToString(GoBase64.decode(text)));
        } catch (IllegalArgumentException e) {
            throw new DecodeException(DecodeException.Part.BASE64, String.valueOf(e.getMessage()));
        }
    }

    private static JsonNode quantity(JsonNode raw, boolean toThousandths) throws DecodeException {
        try {
            Quantity given =
                    Quantity.parse(raw.isString() ? raw.stringValue().strip() : GoJson.text(raw));
            if (!toThousandths || given.value().scale() <= MILLI_DIGITS) {
                return NODES.stringNode(given.text());
            }
            BigDecimal rounded = given.value().setScale(MILLI_DIGITS, RoundingMode.UP);
            return NODES.stringNode(Quantity.of(rounded, given.format()).text());
        } catch (NumberFormatException e) {
            throw new DecodeException(String.valueOf(e.getMessage()));
        }
    }

    private static JsonNode time(JsonNode raw, boolean micro) throws DecodeException {
        String text = raw.stringValue();
        if (micro ? GoTime.isPlainMicros(text) : GoTime.isPlainSeconds(text)) {
            // The text is in the form that we write. Stored objects are read very often, so skip
            // the parser.
            return raw;
        }
        return NODES.stringNode(
                GoTime.checked(micro ? GoTime.parseMicro(text) : GoTime.parse(text), micro));
    }
}
