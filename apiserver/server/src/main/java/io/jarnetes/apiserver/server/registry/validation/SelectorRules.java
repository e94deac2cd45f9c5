package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The rules of {@code metav1.LabelSelector}. */
public final class SelectorRules {

    private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

    private SelectorRules() {}

    public static void validate(Field selector) {
        MetaValidation.labels(selector.at("matchLabels"));
        for (Field requirement : selector.at("matchExpressions").items()) {
            operator(requirement);
            keyAndValues(requirement);
        }
    }

    /** Checks a requirement's operator, and that the number of values fits it. */
    static void operator(Field requirement) {
        if (!OPERATORS.contains(requirement.at("operator").text())) {
            requirement.at("operator").invalidText("not a valid selector operator");
        }
        valueCount(requirement);
    }

    /** Checks that a requirement has values exactly if its operator needs some. */
    public static void valueCount(Field requirement) {
        String operator = requirement.at("operator").text();
        Field values = requirement.at("values");
        if (operator.equals("Exists") || operator.equals("DoesNotExist")) {
            values.forbiddenUnlessEmpty(
                    "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
        } else if (values.empty() && OPERATORS.contains(operator)) {
            values.required("must be specified when `operator` is 'In' or 'NotIn'");
        }
    }

    /** Checks that a requirement's key and values could be those of a label. */
    public static void keyAndValues(Field requirement) {
        requirement.at("key").follows(NameRules::qualifiedName);
        requirement.at("values").items().forEach(value -> value.follows(NameRules::labelValue));
    }

    /** Reports a whole selector, as Go prints it. */
    public static void invalid(Field selector, String detail) {
        selector.invalid(InternalForm.withoutEmpty(selector.value()), detail);
    }

    /** Whether {@link #validate} finds no errors. */
    public static boolean isValid(JsonNode selector) {
        FieldErrors errors = new FieldErrors();
        validate(Field.of(selector, errors));
        return errors.isEmpty();
    }

    /** Checks that a workload's valid selector matches the labels of its own template. */
    public static void matchesTemplate(JsonNode selector, Field labels) {
        if (!LabelSelector.of(selector).matches(Trees.map(labels.value()))) {
            labels.invalid("`selector` does not match template `labels`");
        }
    }
}
