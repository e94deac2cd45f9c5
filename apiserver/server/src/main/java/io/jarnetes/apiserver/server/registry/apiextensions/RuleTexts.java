package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks the parts of {@code x-kubernetes-validations} that need no compilation of expressions. */
final class RuleTexts {

    private static final List<String> REASONS =
            List.of(
                    "FieldValueDuplicate",
                    "FieldValueForbidden",
                    "FieldValueInvalid",
                    "FieldValueRequired");

    private RuleTexts() {}

    /** Checks the rules of one schema. */
    static void check(Field schema) {
        for (Field rule : schema.at(Keywords.RULES).items()) {
            texts(rule);
            rule.at("reason").optionalOneOf(REASONS);
            fieldPath(rule.at("fieldPath"), schema.value());
        }
    }

    private static void texts(Field rule) {
        String text = rule.at("rule").text().strip();
        Field message = rule.at("message");
        if (text.isEmpty()) {
            rule.at("rule").required("rule is not specified");
        } else if (onlySpaces(message)) {
            message.invalid("must be non-empty if specified");
        } else if (breaksLine(message.text().strip())) {
            message.invalid("must not contain line breaks");
        } else if (breaksLine(text) && message.empty()) {
            message.required("message must be specified if rule contains line breaks");
        }
        Field expression = rule.at("messageExpression");
        if (onlySpaces(expression)) {
            expression.required("messageExpression must be non-empty if specified");
        }
    }

    private static void fieldPath(Field path, JsonNode schema) {
        if (onlySpaces(path)) {
            path.invalid("must be non-empty if specified");
        }
        if (breaksLine(path.text())) {
            path.invalid("must not contain line breaks");
        }
        if (!FieldPath.resolve(path.text(), schema, true).error().isEmpty()) {
            path.invalid("must be a valid path");
        }
    }

    private static boolean onlySpaces(Field text) {
        return !text.empty() && text.text().isBlank();
    }

    private static boolean breaksLine(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }
}
