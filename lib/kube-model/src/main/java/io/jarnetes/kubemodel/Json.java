package io.jarnetes.kubemodel;

import java.io.InputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Makes trees of JSON text and of Java's values, and text of trees. */
public final class Json {

    /** Setting up a mapper takes long, and a short command may need none. */
    private static final class Lazy {
        static final JsonMapper MAPPER = JsonMapper.builder(GoJson.FACTORY).build();
    }

    private Json() {}

    /**
     * Reads one object.
     *
     * @throws IllegalArgumentException if the text isn't a JSON object
     */
    public static ObjectNode parse(byte[] text) {
        try {
            return object(Lazy.MAPPER.readTree(text), text.length);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Reads one object.
     *
     * @throws IllegalArgumentException if the text isn't a JSON object
     */
    public static ObjectNode parse(String text) {
        try {
            return object(Lazy.MAPPER.readTree(text), text.length());
        } catch (JacksonException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** A parser with the limits of {@link #parse}. */
    public static JsonParser parser(byte[] text) {
        return GoJson.FACTORY.createParser(ObjectReadContext.empty(), text);
    }

    /** A parser with the limits of {@link #parse}. Closing it closes the stream. */
    public static JsonParser parser(InputStream text) {
        return GoJson.FACTORY.createParser(ObjectReadContext.empty(), text);
    }

    private static ObjectNode object(JsonNode node, int length) {
        if (node instanceof ObjectNode object) {
            return object;
        }
        throw new IllegalArgumentException("not a JSON object (" + length + " bytes)");
    }

    /** Escapes as Go does, because upstream's API server keeps embedded JSON as it was sent. */
    public static byte[] bytes(JsonNode tree) {
        return Lazy.MAPPER.writeValueAsBytes(tree);
    }

    /** The tree of a value: maps, collections, strings, numbers, booleans and trees. */
    public static JsonNode tree(Object value) {
        if (value instanceof String text) {
            return StringNode.valueOf(text);
        }
        return value instanceof JsonNode node ? node : Lazy.MAPPER.valueToTree(value);
    }

    /** An object of these pairs; values as {@link #tree} takes them. */
    public static ObjectNode of(Object... keysAndValues) {
        ObjectNode object = Trees.object();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            object.set((String) keysAndValues[i], tree(keysAndValues[i + 1]));
        }
        return object;
    }
}
