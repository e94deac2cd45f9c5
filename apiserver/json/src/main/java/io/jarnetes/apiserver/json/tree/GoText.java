package io.jarnetes.apiserver.json.tree;

import io.jarnetes.text.GoFloat;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Prints trees as Go's {@code %v} prints decoded JSON: {@code map[a:1 b:[x y]]}. */
public final class GoText {

    private GoText() {}

    public static String of(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT ->
                    node.propertyStream()
                            .sorted(Map.Entry.comparingByKey())
                            .map(each -> each.getKey() + ":" + of(each.getValue()))
                            .collect(Collectors.joining(" ", "map[", "]"));
            case ARRAY ->
                    node.valueStream().map(GoText::of).collect(Collectors.joining(" ", "[", "]"));
            case STRING -> node.stringValue();
            case NULL -> "<nil>";
            case NUMBER -> node.isIntegralNumber() ? node.asString() : GoFloat.of(node.asDouble());
            case BOOLEAN, BINARY, MISSING, POJO -> node.asString();
        };
    }

    /** Go's {@code %T}. */
    public static String typeName(JsonNode node) {
        if (node.isString()) {
            return "string";
        }
        if (node.isBoolean()) {
            return "bool";
        }
        if (node.isIntegralNumber()) {
            return "int64";
        }
        if (node.isNumber()) {
            return "float64";
        }
        if (node.isNull()) {
            return "<nil>";
        }
        return node.isArray() ? "[]interface {}" : "map[string]interface {}";
    }
}
