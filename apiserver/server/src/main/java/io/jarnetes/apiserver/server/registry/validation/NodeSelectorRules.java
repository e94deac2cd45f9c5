package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The rules of a NodeSelector, which pods, volumes and devices have. */
public final class NodeSelectorRules {

    private NodeSelectorRules() {}

    public static void validate(JsonNode selector, String at, FieldErrors errors) {
        String path = at + ".nodeSelectorTerms";
        JsonNode terms = selector.path("nodeSelectorTerms");
        if (terms.isEmpty()) {
            errors.required(path, "must have at least one node selector term");
        }
        for (int i = 0; i < terms.size(); i++) {
            term(terms.path(i), path + "[" + i + "]", true, errors);
        }
    }

    /**
     * @param labelValues whether values must have the form of label values
     */
    public static void term(JsonNode term, String at, boolean labelValues, FieldErrors errors) {
        JsonNode expressions = term.path("matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            nodeRequirement(
                    expressions.path(i), at + ".matchExpressions[" + i + "]", labelValues, errors);
        }
        JsonNode fields = term.path("matchFields");
        for (int i = 0; i < fields.size(); i++) {
            nodeField(fields.path(i), at + ".matchFields[" + i + "]", errors);
        }
    }

    private static void nodeRequirement(
            JsonNode requirement, String at, boolean labelValues, FieldErrors errors) {
        JsonNode values = requirement.path("values");
        String operator = Trees.text(requirement, "operator");
        switch (operator) {
            case "In", "NotIn" -> {
                if (values.isEmpty()) {
                    errors.required(
                            at + ".values", "must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (!values.isEmpty()) {
                    errors.forbidden(
                            at + ".values",
                            "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            case "Gt", "Lt" -> {
                if (values.size() != 1) {
                    errors.required(
                            at + ".values",
                            "must be specified single value when `operator` is 'Lt' or 'Gt'");
                }
            }
            default -> errors.invalid(at + ".operator", operator, "not a valid selector operator");
        }
        String key = Trees.text(requirement, "key");
        errors.invalid(at + ".key", key, NameRules.qualifiedName(key));
        for (int i = 0; labelValues && i < values.size(); i++) {
            String value = values.path(i).asString("");
            errors.invalid(at + ".values[" + i + "]", value, NameRules.labelValue(value));
        }
    }

    private static void nodeField(JsonNode requirement, String at, FieldErrors errors) {
        String operator = Trees.text(requirement, "operator");
        JsonNode values = requirement.path("values");
        if (!operator.equals("In") && !operator.equals("NotIn")) {
            errors.invalid(at + ".operator", operator, "not a valid selector operator");
        } else if (values.size() != 1) {
            errors.required(
                    at + ".values",
                    "must be only one value when `operator` is 'In' or 'NotIn' for node field"
                            + " selector");
        }
        String key = Trees.text(requirement, "key");
        if (!key.equals("metadata.name")) {
            errors.invalid(at + ".key", key, "not a valid field selector key");
            return;
        }
        for (int i = 0; i < values.size(); i++) {
            String value = values.path(i).asString("");
            errors.invalid(at + ".values[" + i + "]", value, NameRules.dns1123Subdomain(value));
        }
    }

    /**
     * Adds the warnings about one term.
     *
     * @param values whether its values are checked here; validation does that only for required
     *     terms
     */
    public static void warn(JsonNode term, String at, boolean values, List<String> warnings) {
        for (int i = 0; i < term.path("matchExpressions").size(); i++) {
            JsonNode expression = term.path("matchExpressions").path(i);
            String here = at + ".matchExpressions[" + i + "].";
            String key = expression.path("key").asString("");
            String message = NodeLabels.deprecation(key);
            if (!message.isEmpty()) {
                warnings.add(here + "key: " + key + " is " + message);
            }
            for (int j = 0; values && j < expression.path("values").size(); j++) {
                String value = expression.path("values").path(j).asString("");
                for (String why : NameRules.labelValue(value)) {
                    warnings.add(here + "values[" + j + "]: " + value + " is invalid, " + why);
                }
            }
        }
    }
}
