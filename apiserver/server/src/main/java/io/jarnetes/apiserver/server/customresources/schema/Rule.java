package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.registry.apiextensions.FieldPath;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One of a schema's {@code x-kubernetes-validations}, as the schema has it.
 *
 * @param fieldPath the field that errors name, such as {@code a.b[c]}; empty for the value itself
 * @param optionalOld whether it is also evaluated without an old value; {@code oldSelf} is an
 *     optional then
 */
record Rule(
        String text,
        String message,
        String messageExpression,
        String fieldPath,
        FieldError.Type reason,
        boolean optionalOld) {

    static List<Rule> read(JsonNode schema) {
        return Trees.items(schema, "x-kubernetes-validations").stream()
                .map(each -> rule(each, schema))
                .toList();
    }

    private static Rule rule(JsonNode rule, JsonNode schema) {
        return new Rule(
                Trees.text(rule, "rule").strip(),
                Trees.text(rule, "message").strip(),
                Trees.text(rule, "messageExpression"),
                FieldPath.resolve(Trees.text(rule, "fieldPath"), schema, true).shown(),
                reason(Trees.text(rule, "reason")),
                Trees.flag(rule, "optionalOldSelf"));
    }

    private static FieldError.Type reason(String name) {
        return switch (name) {
            case "FieldValueRequired" -> FieldError.Type.REQUIRED;
            case "FieldValueForbidden" -> FieldError.Type.FORBIDDEN;
            case "FieldValueDuplicate" -> FieldError.Type.DUPLICATE;
            default -> FieldError.Type.INVALID;
        };
    }

    /** The rule's name in messages about the rule itself. */
    String shown() {
        return message.isEmpty() ? text : message;
    }

    /** The message for a value that breaks the rule, unless an expression gives another one. */
    String complaint() {
        return message.isEmpty() ? "failed rule: " + text : message;
    }
}
