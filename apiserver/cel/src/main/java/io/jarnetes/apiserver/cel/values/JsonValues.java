package io.jarnetes.apiserver.cel.values;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.formats.FormatValues;
import io.jarnetes.text.GoBase64;
import io.jarnetes.text.GoTimestamp;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts JSON to the language's values and back. */
public final class JsonValues {

    /** The size, with quotes, by which the type of a date differs from that of a time. */
    private static final int DATE_LENGTH = 12;

    private JsonValues() {}

    /** A value without a schema: strings remain strings, for example. */
    public static Object of(@Nullable JsonNode node) {
        if (node == null) {
            return Null.NULL;
        }
        return switch (node.getNodeType()) {
            case STRING -> node.stringValue();
            case BOOLEAN -> node.booleanValue();
            case NUMBER -> number(node);
            case ARRAY -> new JsonList((ArrayNode) node);
            case OBJECT -> new JsonMap((ObjectNode) node);
            case NULL, MISSING, BINARY, POJO -> Null.NULL;
        };
    }

    private static Object number(JsonNode node) {
        return node.isIntegralNumber() && node.canConvertToLong()
                ? (Object) node.longValue()
                : (Object) node.doubleValue();
    }

    /**
     * A value of a type that a schema declares: a string may be a time, for example. If it is
     * invalid, the result is an {@link EvaluationException}, which fails the expressions that read
     * it.
     */
    public static Object of(@Nullable JsonNode node, DeclaredType type) {
        if (node == null || node.isNull()) {
            return Null.NULL;
        }
        return switch (type.kind()) {
            case LIST -> node instanceof ArrayNode list ? new TypedList(list, type) : of(node);
            case MAP, OBJECT ->
                    node instanceof ObjectNode object ? new TypedObject(object, type) : of(node);
            case DOUBLE -> node.isNumber() ? (Object) node.doubleValue() : of(node);
            case TIMESTAMP, DURATION, BYTES ->
                    node.isString() ? formatted(node.stringValue(), type) : of(node);
            case INT ->
                    node.isFloatingPointNumber()
                            ? new EvaluationException("invalid data, expected int, got float64")
                            : of(node);
            case DYN, BOOL, STRING, OPAQUE -> of(node);
        };
    }

    private static Object formatted(String text, DeclaredType type) {
        boolean date = type.maxElements() == DATE_LENGTH;
        try {
            return switch (type.kind()) {
                case DURATION -> FormatValues.duration(text);
                // Upstream validates the standard alphabet, but decodes the one for URLs.
                case BYTES -> ByteString.copyFrom(GoBase64.decodeUrl(text));
                default ->
                        date
                                ? GoTimestamp.parse(text, GoTimestamp.Layout.DATE)
                                : FormatValues.dateTime(text);
            };
        } catch (IllegalArgumentException e) {
            String what =
                    switch (type.kind()) {
                        case DURATION -> "duration";
                        case BYTES -> "byte formatted string";
                        default -> (date ? "date" : "date-time") + " formatted string";
                    };
            return new EvaluationException("Invalid " + what + " " + text + ": " + e.getMessage());
        }
    }

    /**
     * The JSON form of an expression's result.
     *
     * @throws EvaluationException for values that JSON can't represent, such as those of a
     *     library's own types
     */
    public static JsonNode toJson(Object value) throws EvaluationException {
        Sizes.checkWhole(value);
        return json(value);
    }

    private static JsonNode json(Object value) throws EvaluationException {
        JsonNodeFactory json = JsonNodeFactory.instance;
        return switch (value) {
            case Null n -> json.nullNode();
            case Boolean flag -> json.booleanNode(flag);
            case Long number -> json.numberNode(number);
            case Uint number when number.bits() < 0 -> json.stringNode(number.toString());
            case Uint number -> json.numberNode(number.bits());
            case Double number -> json.numberNode(number);
            case String text -> json.stringNode(text);
            case ByteString bytes ->
                    json.stringNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case GoTimestamp time -> json.stringNode(time.toString());
            case java.time.Duration duration -> json.stringNode(Text.duration(duration));
            case List<?> list -> {
                ArrayNode array = json.arrayNode();
                for (Object item : list) {
                    array.add(json(item));
                }
                yield array;
            }
            case Map<?, ?> map -> {
                ObjectNode object = json.objectNode();
                for (Map.Entry<?, ?> each : map.entrySet()) {
                    object.set(Text.of(each.getKey()), json(each.getValue()));
                }
                yield object;
            }
            case Optional<?> optional when optional.isPresent() -> json(optional.get());
            default ->
                    throw new EvaluationException(
                            "type conversion error from '"
                                    + Types.name(value)
                                    + "' to 'google.protobuf.Value'");
        };
    }
}
