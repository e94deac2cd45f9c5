package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.kubemodel.SpelledNumber;
import io.jarnetes.text.JsonScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses JSON text to a tree without changing values. Duplicate keys are reported and the last one
 * wins, as in Go.
 */
final class RawJson {
    private static final JsonFactory FACTORY = Nesting.factory().build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final Pattern HALF = Pattern.compile("\\p{Cs}");

    private boolean halves;
    private boolean infinite;
    private int depth;

    /** Names of fields and places in arrays on the way to the parser's current position. */
    private final List<Object> path = new ArrayList<>();

    private final List<String> duplicates = new ArrayList<>();

    /** The paths of duplicate keys, such as {@code spec.replicas}. */
    List<String> duplicates() {
        return duplicates;
    }

    /** Whether there was a number beyond float64. */
    boolean infinite() {
        return infinite;
    }

    JsonNode read(byte[] body) throws DecodeException {
        halves = mayHaveHalves(body);
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), body)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw malformed(body);
            }
            JsonNode read = value(parser, first);
            if (parser.nextToken() != null) {
                throw malformed(body);
            }
            return read;
        } catch (TooDeep e) {
            throw new DecodeException("invalid character '" + e.opening + "' exceeded max depth");

        } catch (JacksonException e) {
            throw malformed(body);
        }
    }

    private static DecodeException malformed(byte[] body) {
        return new DecodeException(JsonScanner.complaint(body).orElse("invalid JSON input"));
    }

    private JsonNode value(JsonParser parser, JsonToken token) {
        return switch (token) {
            case START_OBJECT -> {
                enter('{');
                ObjectNode object = object(parser);
                depth--;
                yield object;
            }
            case START_ARRAY -> {
                enter('[');
                ArrayNode array = array(parser);
                depth--;
                yield array;
            }
            case VALUE_STRING -> NODES.stringNode(whole(parser.getString()));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                JsonNode number = SpelledNumber.read(parser);
                infinite |= !GoNumbers.isFinite(number);
                yield number;
            }
            case VALUE_TRUE -> NODES.booleanNode(true);
            case VALUE_FALSE -> NODES.booleanNode(false);
            default -> NODES.nullNode();
        };
    }

    /** Has no stack trace, because it would be long at this depth. */
    private static final class TooDeep extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final char opening;

        TooDeep(char opening) {
            super("exceeded max depth", null, false, false);
            this.opening = opening;
        }
    }

    private void enter(char opening) {
        if (++depth > Nesting.MAX_DEPTH) {
            throw new TooDeep(opening);
        }
    }

    /** Replaces lone surrogates by the replacement character, as Go does. */
    private String whole(String text) {
        return halves ? HALF.matcher(text).replaceAll("\uFFFD") : text;
    }

    /** Whether the text has an escaped surrogate, alone or as one of a pair. */
    private static boolean mayHaveHalves(byte[] body) {
        for (int i = 2; i < body.length; i++) {
            if ((body[i] | 0x20) == 'd' && body[i - 1] == 'u' && body[i - 2] == '\\') {
                return true;
            }
        }
        return false;
    }

    private ObjectNode object(JsonParser parser) {
        ObjectNode object = NODES.objectNode();
        for (JsonToken token = parser.nextToken();
                token != JsonToken.END_OBJECT;
                token = parser.nextToken()) {
            String name = parser.currentName();
            path.add(name);
            JsonNode value = value(parser, parser.nextToken());
            if (object.replace(name, value) != null && duplicates.size() < Problems.LIMIT) {
                duplicates.add(where());
            }
            path.removeLast();
        }
        return object;
    }

    private ArrayNode array(JsonParser parser) {
        ArrayNode array = NODES.arrayNode();
        for (JsonToken token = parser.nextToken();
                token != JsonToken.END_ARRAY;
                token = parser.nextToken()) {
            path.add(array.size());
            array.add(value(parser, token));
            path.removeLast();
        }
        return array;
    }

    /** {@code spec.containers[0].name}; put together only where it is needed. */
    private String where() {
        StringBuilder text = new StringBuilder();
        for (Object step : path) {
            if (step instanceof Integer place) {
                text.append('[').append(place).append(']');
            } else {
                text.append(text.isEmpty() ? "" : ".").append(step);
            }
        }
        return text.toString();
    }
}
