package io.jarnetes.kubemodel;

import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.text.JsonScanner;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;

/**
 * A part of a document that is kept as text: as a tree it would take ten times the memory, and most
 * such parts are never read. Codecs write it unchanged. It shares the bytes of its document.
 */
public final class JsonText {

    private static final JsonFactory FACTORY = Nesting.factory().build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final byte[] EMPTY = {'{', '}'};

    private final byte[] document;
    private final int from;
    private final int end;

    private JsonText(byte[] document, int from, int end) {
        this.document = document;
        this.from = from;
        this.end = end;
    }

    /** The text in a node that {@link #read} made, or the node's own. */
    public static JsonText of(JsonNode node) {
        if (node instanceof POJONode held && held.getPojo() instanceof JsonText text) {
            return text;
        }
        byte[] json = GoJson.compact(node);
        return new JsonText(json, 0, json.length);
    }

    /**
     * Reads a document. The parts that stay text aren't parsed; we only look for their end. A
     * parser would take ten times as long for the many names in them.
     *
     * @param json not copied, so it must never be changed
     * @param field objects in fields of this name, at any depth, stay text
     */
    public static JsonNode read(byte[] json, String field) {
        Map<Long, POJONode> texts = new HashMap<>();
        return document(cut(json, field, texts), texts);
    }

    /**
     * Reads a whole document. Its numbers are longs and {@link SpelledNumber}s, so that it is
     * written again as it was.
     */
    public static JsonNode read(byte[] json) {
        return document(json, Map.of());
    }

    /** Reads the value that begins at the parser's position, like {@link #read(byte[])}. */
    public static JsonNode read(JsonParser parser) {
        return read(parser, Map.of());
    }

    private static JsonNode document(byte[] json, Map<Long, POJONode> texts) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
            if (parser.nextToken() == null) {
                throw new StreamReadException(parser, "the document is empty");
            }
            JsonNode document = read(parser, texts);
            if (parser.nextToken() != null) {
                throw new StreamReadException(
                        parser, "unexpected text after the end of the document");
            }
            return document;
        }
    }

    /**
     * The document with an empty object in place of each text; {@code texts} has the texts by the
     * offsets of these objects.
     */
    private static byte[] cut(byte[] json, String field, Map<Long, POJONode> texts) {
        byte[] name = ('"' + field + '"').getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        int copied = 0;
        int at = 0;
        while (at < json.length) {
            int from = json[at] == '"' ? objectAfter(json, at, name) : -1;
            int end = from < 0 ? -1 : endOfObject(json, from);
            if (end < 0) {
                at++;
                continue;
            }
            rest.write(json, copied, from - copied);
            texts.put((long) rest.size(), new POJONode(new JsonText(json, from, end)));
            rest.writeBytes(EMPTY);
            copied = end;
            at = end;
        }
        rest.write(json, copied, json.length - copied);
        return rest.toByteArray();
    }

    /**
     * Where the object in the field of this name begins, if the name stands at {@code at}; -1 for
     * another name, or a value that isn't an object.
     */
    private static int objectAfter(byte[] json, int at, byte[] name) {
        int end = at + name.length;
        boolean escaped = at > 0 && json[at - 1] == '\\';
        if (escaped || end > json.length || !Arrays.equals(json, at, end, name, 0, name.length)) {
            return -1;
        }
        int colon = JsonScanner.skipSpace(json, end);
        int value =
                colon < json.length && json[colon] == ':'
                        ? JsonScanner.skipSpace(json, colon + 1)
                        : -1;
        return value > 0 && value < json.length && json[value] == '{' ? value : -1;
    }

    /** Where the object that begins at {@code from} ends; -1 if it has no end. */
    private static int endOfObject(byte[] json, int from) {
        int depth = 0;
        for (int at = from; at < json.length; at++) {
            byte b = json[at];
            if (b == '"') {
                at++;
                while (at < json.length && json[at] != '"') {
                    at += json[at] == '\\' ? 2 : 1;
                }
            } else if (b == '{') {
                depth++;
            } else if (b == '}' && --depth == 0) {
                return at + 1;
            }
        }
        return -1;
    }

    private static JsonNode read(JsonParser parser, Map<Long, POJONode> texts) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                POJONode text =
                        texts.isEmpty()
                                ? null
                                : texts.get(parser.currentTokenLocation().getByteOffset());
                ObjectNode object = NODES.objectNode();
                while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                    String name = parser.currentName();
                    parser.nextToken();
                    object.set(name, read(parser, texts));
                }
                yield text == null ? object : text;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(read(parser, texts));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.stringNode(parser.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> SpelledNumber.read(parser);
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    /** Parses the text into a new tree, which the caller may change. */
    public JsonNode tree() {
        return read(bytes());
    }

    /** A copy. */
    public byte[] bytes() {
        return Arrays.copyOfRange(document, from, end);
    }

    void writeTo(ByteArrayOutputStream out) {
        out.write(document, from, end - from);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonText text
                && Arrays.equals(document, from, end, text.document, text.from, text.end);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes());
    }
}
