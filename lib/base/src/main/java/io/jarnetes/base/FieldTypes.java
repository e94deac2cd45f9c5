package io.jarnetes.base;

import io.jarnetes.base.log.Log;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The fields that a file or a webhook's response may have. Without this check, a misspelt field or
 * a value of another type would be read as absent, and absent often means "no restriction".
 */
public final class FieldTypes {
    private final Map<String, String> types = new HashMap<>();

    /**
     * What a check has found. The messages contain no values, which may be secret.
     *
     * @param unknown a message for each unknown field
     * @param mistyped a message for each value of a wrong type
     */
    public record Findings(List<String> unknown, List<String> mistyped) {}

    /**
     * @param fields one line for each field: its path, with {@code []} after lists of objects, and
     *     its type: string, strings, bool, integer, duration, map (of strings), multimap (lists of
     *     strings by key) or any
     */
    public FieldTypes(String fields) {
        types.put("kind", "string");
        types.put("apiVersion", "string");
        fields.lines().map(line -> line.split(" ")).forEach(words -> declare(words[0], words[1]));
    }

    private void declare(String path, String type) {
        types.put(path, type);
        String above = path.substring(0, Math.max(0, path.lastIndexOf('.')));
        if (above.endsWith("[]")) {
            declare(above.substring(0, above.length() - 2), "objects");
        } else if (!above.isEmpty()) {
            declare(above, "object");
        }
    }

    /** Checks the fields of an object. Null fits every type, as in Go. */
    public Findings check(JsonNode object) {
        Findings found = new Findings(new ArrayList<>(), new ArrayList<>());
        check(object, "", "", found);
        return found;
    }

    /**
     * For files in which upstream tolerates unknown fields: these are only logged.
     *
     * @throws IllegalArgumentException naming the values of a wrong type
     */
    public void checkLeniently(JsonNode object, Log log) {
        Findings found = check(object);
        if (!found.mistyped.isEmpty()) {
            throw new IllegalArgumentException(String.join(", ", found.mistyped));
        }
        found.unknown.forEach(field -> log.warn("Ignoring " + field));
    }

    /**
     * @param shape the path without the indexes of lists
     */
    private void check(JsonNode object, String path, String shape, Findings found) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            String name = field.getKey();
            String type = name.contains(".") ? null : types.get(shape + name);
            JsonNode value = field.getValue();
            if (type == null) {
                found.unknown.add("unknown field " + GoQuote.of(path + name));
            } else if (!fits(value, type)) {
                found.mistyped.add(path + name + " must be " + words(type));
            } else if (type.equals("object")) {
                check(value, path + name + ".", shape + name + ".", found);
            } else if (type.equals("objects")) {
                for (int i = 0; i < value.size(); i++) {
                    check(value.get(i), path + name + "[" + i + "].", shape + name + "[].", found);
                }
            }
        }
    }

    private static boolean fits(JsonNode value, String type) {
        return value.isNull()
                || switch (type) {
                    case "any" -> true;
                    case "string", "duration" -> value.isString();
                    case "bool" -> value.isBoolean();
                    case "integer" -> value.isIntegralNumber() && value.canConvertToLong();
                    case "map" -> value.isObject() && allFit(value, "string");
                    case "object" -> value.isObject();
                    case "strings" -> value.isArray() && allFit(value, "string");
                    case "multimap" -> value.isObject() && allFit(value, "strings");
                    default -> value.isArray() && allFit(value, "object");
                };
    }

    private static boolean allFit(JsonNode values, String type) {
        return values.valueStream().allMatch(each -> fits(each, type));
    }

    private static String words(String type) {
        return switch (type) {
            case "string" -> "a string";
            case "duration" -> "a duration such as \"5m\"";
            case "bool" -> "true or false";
            case "integer" -> "a whole number";
            case "map" -> "a mapping to strings";
            case "strings" -> "a list of strings";
            case "object" -> "a mapping";
            case "multimap" -> "a mapping to lists of strings";
            default -> "a list of mappings";
        };
    }
}
