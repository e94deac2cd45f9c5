package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.NameRules;

/** The rules of a NodeSelector, which pods, volumes and devices have. */
public final class NodeSelectorRules {

    private NodeSelectorRules() {}

    public static void validate(Field selector) {
        Field terms = selector.at("nodeSelectorTerms");
        if (terms.empty()) {
            terms.required("must have at least one node selector term");
        }
        terms.items().forEach(term -> term(term, true));
    }

    /**
     * @param labelValues whether values must have the form of label values
     */
    public static void term(Field term, boolean labelValues) {
        term.at("matchExpressions").items().forEach(each -> nodeRequirement(each, labelValues));
        term.at("matchFields").items().forEach(NodeSelectorRules::nodeField);
    }

    private static void nodeRequirement(Field requirement, boolean labelValues) {
        Field values = requirement.at("values");
        String operator = requirement.at("operator").text();
        if (!operator.equals("Gt") && !operator.equals("Lt")) {
            SelectorRules.operator(requirement);
        } else if (values.size() != 1) {
            values.required("must be specified single value when `operator` is 'Lt' or 'Gt'");
        }
        if (labelValues) {
            SelectorRules.keyAndValues(requirement);
        } else {
            requirement.at("key").follows(NameRules::qualifiedName);
        }
    }

    private static void nodeField(Field requirement) {
        Field operator = requirement.at("operator");
        Field values = requirement.at("values");
        if (!operator.text().equals("In") && !operator.text().equals("NotIn")) {
            operator.invalidText("not a valid selector operator");
        } else if (values.size() != 1) {
            values.required(
                    "must be only one value when `operator` is 'In' or 'NotIn' for node field"
                            + " selector");
        }
        if (requirement.at("key").text().equals("metadata.name")) {
            values.items().forEach(value -> value.follows(NameRules::dns1123Subdomain));
        } else {
            requirement.at("key").invalidText("not a valid field selector key");
        }
    }

    /**
     * Warns about one term.
     *
     * @param values whether its values are checked here; validation does that only for required
     *     terms
     */
    public static void warn(Field term, boolean values) {
        for (Field expression : term.at("matchExpressions").items()) {
            NodeLabels.warn(expression.at("key"));
            if (values) {
                expression.at("values").items().forEach(NodeSelectorRules::warnOfValue);
            }
        }
    }

    private static void warnOfValue(Field value) {
        for (String why : NameRules.labelValue(value.text())) {
            value.warn(value.text() + " is invalid, " + why);
        }
    }
}
