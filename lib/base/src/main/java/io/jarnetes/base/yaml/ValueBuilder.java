package io.jarnetes.base.yaml;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the {@link YamlValue}s of one file, within limits that hold for the whole file. */
final class ValueBuilder {

    private static final int MAX_DEPTH = 100;
    private static final int MAX_VALUES = 100_000;
    private static final int MAX_CHARACTERS = 2 << 20;
    private static final int MAX_KEY_CHARACTERS = 1024;

    private int values;
    private long characters;

    YamlValue build(YamlNode node, int line, int depth) throws YamlException {
        characters += node instanceof YamlNode.Scalar scalar ? scalar.text().length() : 0;
        if (depth > MAX_DEPTH) {
            throw new YamlException("values are nested more than " + MAX_DEPTH + " deep", line);
        }
        if (++values > MAX_VALUES || characters > MAX_CHARACTERS) {
            throw new YamlException("the file has too much content, counting aliases", line);
        }
        return switch (node) {
            case YamlNode.Alias alias -> build(alias.target(), line, depth);
            case YamlNode.Scalar scalar -> scalar(scalar, line);
            case YamlNode.Mapping mapping ->
                    new YamlValue.Mapping(line, fields(mapping.content(), depth + 1));
            case YamlNode.Sequence sequence -> {
                List<YamlValue> items = new ArrayList<>();
                for (YamlNode item : sequence.items()) {
                    items.add(build(item, item.line() + 1, depth + 1));
                }
                yield new YamlValue.Sequence(line, items);
            }
        };
    }

    private static YamlValue scalar(YamlNode.Scalar scalar, int line) throws YamlException {
        try {
            return new YamlValue.Scalar(line, scalar.text(), JsonTrees.of(Scalars.value(scalar)));
        } catch (YamlException e) {
            throw e.at(line);
        }
    }

    private Map<String, YamlValue> fields(List<YamlNode> content, int depth) throws YamlException {
        Map<String, YamlValue> fields = new LinkedHashMap<>();
        Set<String> written = new HashSet<>();
        for (int i = 0; i < content.size(); i += 2) {
            int line = content.get(i).line() + 1;
            if (!(build(content.get(i), line, depth) instanceof YamlValue.Scalar key)
                    || key.text().length() > MAX_KEY_CHARACTERS) {
                throw new YamlException("a key must be a short text", line);
            }
            if (!written.add(key.text())) {
                throw new YamlException("the key \"" + key.text() + "\" occurs twice", line);
            }
            YamlValue value = build(content.get(i + 1), line, depth);
            if (NodeDecoder.isMerge(content.get(i))) {
                merge(value, fields);
            } else {
                fields.put(key.text(), value);
            }
        }
        return fields;
    }

    /** Keys take precedence as in {@link NodeDecoder}. */
    private static void merge(YamlValue value, Map<String, YamlValue> fields) throws YamlException {
        switch (value) {
            case YamlValue.Mapping mapping -> fields.putAll(mapping.fields());
            case YamlValue.Scalar scalar ->
                    throw new YamlException("<< needs a map", scalar.line());
            case YamlValue.Sequence sequence -> {
                for (YamlValue item : sequence.items().reversed()) {
                    merge(item, fields);
                }
            }
        }
    }
}
