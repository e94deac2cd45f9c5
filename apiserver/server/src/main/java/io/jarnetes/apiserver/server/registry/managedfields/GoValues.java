package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.json.tree.GoText;
import io.jarnetes.text.GoQuote;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Values as structured-merge-diff's errors show them, for cases that differ from {@code %v}. */
final class GoValues {

    private GoValues() {}

    /** The {@code %#v} of structured-merge-diff's wrapper around a value. */
    static String boxed(JsonNode node) {
        return "&value.valueUnstructured{Value:" + syntax(node) + "}";
    }

    private static String syntax(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(each -> '"' + each.getKey() + "\":" + syntax(each.getValue()))
                    .collect(Collectors.joining(", ", "map[string]interface {}{", "}"));
        }
        if (node.isArray()) {
            return node.valueStream()
                    .map(GoValues::syntax)
                    .collect(Collectors.joining(", ", "[]interface {}{", "}"));
        }
        if (node.isNumber() && !(node.isIntegralNumber() && node.canConvertToLong())) {
            return GoText.of(JsonNodeFactory.instance.numberNode(node.asDouble()));
        }
        return node.isNull() ? "interface {}(nil)" : node.toString();
    }

    /** A value in a path. */
    static String plain(JsonNode node) {
        return switch (node.getNodeType()) {
            case STRING -> GoQuote.of(node.stringValue());
            case NULL -> "null";
            case ARRAY ->
                    node.valueStream()
                            .map(GoValues::plain)
                            .collect(Collectors.joining(",", "[", "]"));
            case OBJECT ->
                    node.propertyStream()
                            .map(each -> each.getKey() + "=" + plain(each.getValue()))
                            .collect(Collectors.joining());
            default -> GoText.of(node);
        };
    }
}
