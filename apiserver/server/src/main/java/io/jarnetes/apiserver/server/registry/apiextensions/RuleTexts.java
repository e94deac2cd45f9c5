package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks the parts of {@code x-kubernetes-validations} that need no compilation of expressions. */
final class RuleTexts {

    private static final List<String> REASONS =
            List.of(
                    "FieldValueRequired",
                    "FieldValueInvalid",
                    "FieldValueForbidden",
                    "FieldValueDuplicate");

    private RuleTexts() {}

    /**
     * Checks the rules of one schema.
     *
     * @param at the schema's path
     */
    static void check(JsonNode schema, String at, FieldErrors errors) {
        int index = 0;
        for (JsonNode rule : schema.path("x-kubernetes-validations")) {
            String here = at + ".x-kubernetes-validations[" + index++ + "]";
            texts(rule, here, errors);
            String reason = Trees.text(rule, "reason");
            if (rule.hasNonNull("reason") && !REASONS.contains(reason)) {
                errors.notSupported(here + ".reason", reason, REASONS.stream().sorted().toList());
            }
            fieldPath(rule, schema, here + ".fieldPath", errors);
        }
    }

    private static void texts(JsonNode rule, String at, FieldErrors errors) {
        String text = Trees.text(rule, "rule").strip();
        String message = Trees.text(rule, "message");
        if (text.isEmpty()) {
            errors.required(at + ".rule", "rule is not specified");
        } else if (!message.isEmpty() && message.isBlank()) {
            errors.invalid(at + ".message", message, "must be non-empty if specified");
        } else if (breaksLine(message.strip())) {
            errors.invalid(at + ".message", message, "must not contain line breaks");
        } else if (breaksLine(text) && message.isBlank()) {
            errors.required(
                    at + ".message", "message must be specified if rule contains line breaks");
        }
        String expression = Trees.text(rule, "messageExpression");
        if (!expression.isEmpty() && expression.isBlank()) {
            errors.required(
                    at + ".messageExpression", "messageExpression must be non-empty if specified");
        }
    }

    private static void fieldPath(JsonNode rule, JsonNode schema, String at, FieldErrors errors) {
        String path = Trees.text(rule, "fieldPath");
        if (path.isEmpty()) {
            return;
        }
        if (path.isBlank()) {
            errors.invalid(at, path, "must be non-empty if specified");
        }
        if (breaksLine(path)) {
            errors.invalid(at, path, "must not contain line breaks");
        }
        if (!FieldPath.resolve(path, schema, true).error().isEmpty()) {
            errors.invalid(at, path, "must be a valid path");
        }
    }

    private static boolean breaksLine(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }
}
