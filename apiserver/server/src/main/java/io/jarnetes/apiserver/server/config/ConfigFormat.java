package io.jarnetes.apiserver.server.config;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The format of one kind of configuration file. Unknown fields and values of a wrong type are
 * refused, as by upstream's strict decoder: a misspelt field must not go unnoticed in a file that
 * decides who gets access.
 */
public final class ConfigFormat {

    private final String kind;
    private final List<String> versions;
    private final Map<String, String> types = new HashMap<>();

    /**
     * @param versions the accepted values of {@code apiVersion}
     * @param fields one line for each field: its path, with {@code []} after lists of objects, and
     *     its type: string, strings, bool or duration
     */
    public ConfigFormat(String kind, List<String> versions, String fields) {
        this.kind = kind;
        this.versions = List.copyOf(versions);
        types.put("kind", "string");
        types.put("apiVersion", "string");
        fields.lines()
                .forEach(line -> {
                    String[] words = line.split(" ");
                    types.put(words[0], words[1]);
                    for (int dot = words[0].lastIndexOf('.');
                            dot > 0;
                            dot = words[0].lastIndexOf('.', dot - 1)) {
                        String above = words[0].substring(0, dot);
                        boolean list = above.endsWith("[]");
                        types.put(
                                list ? above.substring(0, above.length() - 2) : above,
                                list ? "objects" : "object");
                    }
                });
    }

    /**
     * Reads a file in YAML or JSON.
     *
     * @throws IllegalArgumentException saying what is wrong
     */
    public ObjectNode read(byte[] text) {
        Yaml.Document document;
        try {
            document = Yaml.read(text);
        } catch (YamlException e) {
            throw new IllegalArgumentException("couldn't get version/kind: " + e.getMessage(), e);
        }
        if (!(document.tree() instanceof ObjectNode tree)) {
            throw new IllegalArgumentException("the file must contain an object of kind " + kind);
        }
        String version = Trees.text(tree, "apiVersion");
        if (Trees.text(tree, "kind").isEmpty()) {
            throw new IllegalArgumentException("Object 'Kind' is missing in the file");
        }
        if (!Trees.text(tree, "kind").equals(kind) || !versions.contains(version)) {
            throw new IllegalArgumentException(
                    "no kind "
                            + GoQuote.of(Trees.text(tree, "kind"))
                            + " is registered for version "
                            + GoQuote.of(version)
                            + " here; expected "
                            + kind
                            + " of "
                            + versions.getFirst());
        }
        List<String> errors = new ArrayList<>(document.strictErrors());
        check(tree, "", "", errors);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    "strict decoding error: " + String.join(", ", errors));
        }
        return tree;
    }

    /**
     * @param shape the path without the indexes of lists
     */
    private void check(ObjectNode tree, String path, String shape, List<String> errors) {
        for (Map.Entry<String, JsonNode> field : tree.properties()) {
            String at = path + field.getKey();
            String type = types.get(shape + field.getKey());
            JsonNode value = field.getValue();
            if (type == null) {
                errors.add("unknown field " + GoQuote.of(at));
            } else if (!value.isNull()) {
                check(value, type, at, shape + field.getKey(), errors);
            }
        }
    }

    private void check(
            JsonNode value, String type, String path, String shape, List<String> errors) {
        boolean right =
                switch (type) {
                    case "string", "duration" -> value.isString();
                    case "bool" -> value.isBoolean();
                    case "strings" ->
                            value.isArray() && value.valueStream().allMatch(JsonNode::isString);
                    case "object" -> value.isObject();
                    default -> value.isArray() && value.valueStream().allMatch(JsonNode::isObject);
                };
        if (!right) {
            errors.add(path + " must be " + words(type));
        } else if (value instanceof ObjectNode object) {
            check(object, path + ".", shape + ".", errors);
        } else if (type.equals("objects")) {
            int i = 0;
            for (JsonNode each : value) {
                check((ObjectNode) each, path + "[" + i++ + "].", shape + "[].", errors);
            }
        }
    }

    private static String words(String type) {
        return switch (type) {
            case "string" -> "a string";
            case "duration" -> "a duration such as \"5m\"";
            case "bool" -> "true or false";
            case "strings" -> "a list of strings";
            case "object" -> "a mapping";
            default -> "a list of mappings";
        };
    }
}
