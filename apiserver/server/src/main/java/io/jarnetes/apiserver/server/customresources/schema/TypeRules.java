package io.jarnetes.apiserver.server.customresources.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.json.tree.GoText;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Checks {@code type} and {@code enum}, the only keywords that apply to every value. */
final class TypeRules {

    private TypeRules() {}

    /** The error for a value of the wrong type; null if it fits. */
    static @Nullable FieldError type(
            JsonNode value, StructuralSchema schema, String wanted, String path) {
        String format = schema.rules().format();
        String found = typeOf(value);
        if (value.isNull()) {
            return wanted.isEmpty() || schema.nullable() ? null : mismatch(path, wanted, found);
        }
        if (fits(value, found, wanted) || (wanted.isEmpty() && format.isEmpty())) {
            return null;
        }
        if (format.isEmpty()) {
            return mismatch(path, wanted, found);
        }
        if (value.isString() || value.isArray()) {
            // Go's byte strings are lists, so upstream takes any list for a string with a format.
            return wanted.isEmpty() || wanted.equals("string")
                    ? null
                    : mismatch(path, wanted, found);
        }
        return mismatch(path, format, value.isNumber() ? GoText.typeName(value) : "");
    }

    private static boolean fits(JsonNode value, String found, String wanted) {
        if (!value.isNumber()) {
            return wanted.endsWith(found);
        }
        return wanted.equals("number")
                || (wanted.startsWith("integer")
                        && (value.isIntegralNumber() || NumberRules.isWhole(value.doubleValue())));
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case BOOLEAN -> "boolean";
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            case ARRAY -> "array";
            case NULL, MISSING -> "null";
            default -> "object";
        };
    }

    /**
     * @param wanted a type or a format
     */
    static FieldError mismatch(String path, String wanted, String found) {
        String shown = GoQuote.of(found);
        return new FieldError(
                FieldError.Type.TYPE_INVALID,
                path,
                shown,
                path + " in body must be of type " + wanted + ": " + shown);
    }

    /** The error for a value that isn't among the allowed ones; null if it is, or if any is. */
    static @Nullable FieldError enumeration(JsonNode value, List<JsonNode> allowed, String path) {
        if (allowed.isEmpty() || allowed.stream().anyMatch(each -> matches(value, each))) {
            return null;
        }
        List<String> texts =
                allowed.stream()
                        .map(each ->
                                each.isString()
                                        ? each.stringValue()
                                        : new String(GoJson.compact(each), UTF_8))
                        .toList();
        return FieldError.notSupported(path, value, texts);
    }

    /** Upstream converts the value to the type of the allowed one, and null matches nothing. */
    private static boolean matches(JsonNode value, JsonNode allowed) {
        if (value.isFloatingPointNumber() && allowed.isLong()) {
            return (long) value.doubleValue() == allowed.longValue();
        }
        return !value.isNull() && Trees.same(value, allowed);
    }
}
