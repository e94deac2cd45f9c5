package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.selectors.FieldSelector;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Requirement;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A selector of an access review, in the form that a request would have. Requirements that a
 * request can't express are left out, which only widens the question.
 *
 * @param note for the review's {@code evaluationError}; empty if nothing was left out
 */
record ReviewSelector(String text, String note) {
    static final String FIELDS = "fieldSelector";
    static final String LABELS = "labelSelector";
    private static final String PATH = "spec.resourceAttributes.";

    /**
     * @param kind {@link #FIELDS} or {@link #LABELS}
     */
    static List<FieldError> validate(@Nullable JsonNode attributes, String kind) {
        JsonNode selector = Trees.find(attributes, kind);
        String path = PATH + kind;
        String raw = Trees.text(selector, "rawSelector");
        List<JsonNode> requirements = Trees.items(selector, "requirements");
        FieldErrors errors = new FieldErrors();
        Field field = new Field(Trees.at(selector), path, errors);
        if (!raw.isEmpty() && !requirements.isEmpty()) {
            field.at("rawSelector").invalid("may not specified at the same time as requirements");
        }
        if (selector != null && raw.isEmpty() && requirements.isEmpty()) {
            String why = "when " + path + " is specified, requirements or rawSelector is required";
            field.at("requirements").required(why);
        }
        for (Field each : field.at("requirements").items()) {
            if (kind.equals(FIELDS) && each.at("key").empty()) {
                each.at("key").required("must be specified");
            }
            SelectorRules.valueCount(each);
            if (kind.equals(LABELS)) {
                SelectorRules.keyAndValues(each);
            }
        }
        return errors.all();
    }

    /** Reads a valid selector, which may be absent. */
    static ReviewSelector of(JsonNode attributes, String kind) {
        String raw = Trees.text(attributes, kind, "rawSelector");
        List<String> terms = new ArrayList<>();
        if (!raw.isEmpty()) {
            terms.add(isParsable(raw, kind) ? raw : "");
        }
        for (JsonNode each : Trees.items(attributes, kind, "requirements")) {
            terms.add(kind.equals(FIELDS) ? field(each) : label(each));
        }
        boolean incomplete = terms.removeIf(String::isEmpty);
        String note =
                PATH + kind + (terms.isEmpty() ? "" : " partially") + " ignored due to parse error";
        return new ReviewSelector(String.join(",", terms), incomplete ? note : "");
    }

    private static boolean isParsable(String raw, String kind) {
        try {
            if (kind.equals(FIELDS)) {
                FieldSelector.parse(raw);
            } else {
                LabelSelectorParser.parse(raw);
            }
            return true;
        } catch (SelectorException e) {
            return false;
        }
    }

    private static String field(JsonNode requirement) {
        String key = Trees.text(requirement, "key");
        String operator = Trees.text(requirement, "operator");
        List<String> values = Trees.texts(requirement, "values");
        if (values.size() != 1 || !operator.matches("In|NotIn") || !key.matches("[^,=!\\\\]+")) {
            return "";
        }
        return key
                + (operator.equals("In") ? "=" : "!=")
                + values.getFirst().replaceAll("[,=\\\\]", "\\\\$0");
    }

    private static String label(JsonNode requirement) {
        return Trees.text(requirement, "operator").matches("Gt|Lt")
                ? ""
                : Objects.toString(Requirement.of(requirement), "");
    }
}
