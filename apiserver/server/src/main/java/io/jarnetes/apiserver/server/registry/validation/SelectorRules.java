package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The rules of {@code metav1.LabelSelector}. */
public final class SelectorRules {

    private SelectorRules() {}

    public static void validate(JsonNode selector, String path, FieldErrors errors) {
        MetaValidation.labels(
                Trees.map(selector.path("matchLabels")), path + ".matchLabels", errors);
        int i = 0;
        for (JsonNode each : selector.path("matchExpressions")) {
            String at = path + ".matchExpressions[" + i++ + "]";
            String operator = Trees.text(each, "operator");
            if (!Set.of("In", "NotIn", "Exists", "DoesNotExist").contains(operator)) {
                errors.invalid(at + ".operator", operator, "not a valid selector operator");
            }
            valueCount(each, at, errors);
            keyAndValues(each, at, errors);
        }
    }

    /** Checks that a requirement has values exactly if its operator needs some. */
    public static void valueCount(JsonNode requirement, String path, FieldErrors errors) {
        String operator = Trees.text(requirement, "operator");
        boolean none = requirement.path("values").isEmpty();
        if (none && Set.of("In", "NotIn").contains(operator)) {
            errors.required(
                    path + ".values", "must be specified when `operator` is 'In' or 'NotIn'");
        }
        if (!none && Set.of("Exists", "DoesNotExist").contains(operator)) {
            errors.forbidden(
                    path + ".values",
                    "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
        }
    }

    /** Checks that a requirement's key and values could be those of a label. */
    public static void keyAndValues(JsonNode requirement, String path, FieldErrors errors) {
        String key = Trees.text(requirement, "key");
        errors.invalid(path + ".key", key, NameRules.qualifiedName(key));
        int i = 0;
        for (String value : Trees.texts(requirement, "values")) {
            errors.invalid(path + ".values[" + i++ + "]", value, NameRules.labelValue(value));
        }
    }

    /** Whether {@link #validate} finds no errors. */
    public static boolean isValid(JsonNode selector) {
        FieldErrors errors = new FieldErrors();
        validate(selector, "", errors);
        return errors.isEmpty();
    }

    /**
     * Checks that a workload's selector matches the pods of its own template. The selector must be
     * valid.
     */
    public static void matchesTemplate(JsonNode selector, JsonNode labels, FieldErrors errors) {
        if (!LabelSelector.of(selector).matches(Trees.map(labels))) {
            errors.invalid(
                    "spec.template.metadata.labels",
                    labels.isMissingNode() ? null : labels,
                    "`selector` does not match template `labels`");
        }
    }
}
