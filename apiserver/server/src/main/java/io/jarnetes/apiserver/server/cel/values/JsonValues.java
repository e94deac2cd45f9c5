package io.jarnetes.apiserver.server.cel.values;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.server.cel.types.DeclaredType;
import io.jarnetes.text.GoDuration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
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

    private static final int DATE_LENGTH = 10;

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

    /** A value of a type that a schema declares: a string may be a time, for example. */
    public static Object of(@Nullable JsonNode node, DeclaredType type) {
        if (node == null || node.isNull()) {
            return Null.NULL;
        }
        return switch (type.kind()) {
            case LIST -> node instanceof ArrayNode list ? new TypedList(list, type) : of(node);
            case MAP, OBJECT ->
                    node instanceof ObjectNode object ? new TypedObject(object, type) : of(node);
            case DOUBLE -> node.isNumber() ? (Object) node.doubleValue() : of(node);
            case TIMESTAMP -> node.isString() ? time(node.stringValue()) : of(node);
            case DURATION -> node.isString() ? GoDuration.parse(node.stringValue()) : of(node);
            case BYTES ->
                    node.isString()
                            ? ByteString.copyFrom(Base64.getDecoder().decode(node.stringValue()))
                            : of(node);
            case DYN, BOOL, INT, STRING, OPAQUE -> of(node);
        };
    }

    private static Instant time(String text) {
        return text.length() == DATE_LENGTH
                ? LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant()
                : OffsetDateTime.parse(text).toInstant();
    }

    /**
     * The JSON form of an expression's result.
     *
     * @throws EvaluationException for values that JSON can't represent, such as those of a
     *     library's own types
     */
    public static JsonNode toJson(Object value) throws EvaluationException {
        JsonNodeFactory json = JsonNodeFactory.instance;
        return switch (value) {
            case Null n -> json.nullNode();
            case Boolean flag -> json.booleanNode(flag);
            case Long number -> json.numberNode(number);
            case Uint number -> json.numberNode(Long.parseLong(number.toString()));
            case Double number -> json.numberNode(number);
            case String text -> json.stringNode(text);
            case ByteString bytes ->
                    json.stringNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case Instant time -> json.stringNode(Text.time(time));
            case java.time.Duration duration -> json.stringNode(Text.duration(duration));
            case List<?> list -> {
                ArrayNode array = json.arrayNode();
                for (Object item : list) {
                    array.add(toJson(item));
                }
                yield array;
            }
            case Map<?, ?> map -> {
                ObjectNode object = json.objectNode();
                for (Map.Entry<?, ?> each : map.entrySet()) {
                    object.set(Text.of(each.getKey()), toJson(each.getValue()));
                }
                yield object;
            }
            case Optional<?> optional when optional.isPresent() -> toJson(optional.get());
            default ->
                    throw new EvaluationException(
                            "type conversion error from '"
                                    + Types.name(value)
                                    + "' to 'google.protobuf.Value'");
        };
    }
}
