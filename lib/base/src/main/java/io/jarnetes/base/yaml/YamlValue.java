package io.jarnetes.base.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A part of a YAML file that knows its line, for messages to the file's author. Aliases and merge
 * keys are resolved, and scalars mean what they do in {@link Yaml}.
 */
public sealed interface YamlValue {

    /** Counted from 1. The value of a key has the line of that key. */
    int line();

    /**
     * @param text as written, so {@code 1.10} and {@code no} stay what they are
     */
    record Scalar(int line, String text, JsonNode value) implements YamlValue {}

    record Sequence(int line, List<YamlValue> items) implements YamlValue {}

    /**
     * @param fields in the order of the file
     */
    record Mapping(int line, Map<String, YamlValue> fields) implements YamlValue {}

    /**
     * The documents of a text, without the empty ones.
     *
     * @throws YamlException with a line; also for a duplicate key, or if aliases expand too far
     */
    static List<YamlValue> documents(String text) throws YamlException {
        ValueBuilder builder = new ValueBuilder();
        List<YamlValue> documents = new ArrayList<>();
        for (YamlNode node : DocumentParser.all(text)) {
            documents.add(builder.build(node, node.line() + 1, 0));
        }
        documents.removeIf(value -> value instanceof Scalar scalar && scalar.value().isNull());
        return documents;
    }
}
