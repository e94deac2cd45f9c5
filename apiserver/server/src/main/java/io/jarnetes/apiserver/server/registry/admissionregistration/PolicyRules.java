package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.types.FieldNames;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.admission.matching.RequestExpression;
import io.jarnetes.apiserver.server.admission.matching.RequestTypes;
import io.jarnetes.apiserver.server.admission.policies.PolicyLanguage;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Admission policies and their bindings: everything that can be checked before the first request.
 */
final class PolicyRules {

    private static final int MAX_CONDITIONS = 64;
    private static final List<String> CHANGES = List.of("*", "CONNECT", "CREATE", "UPDATE");
    private static final String EITHER = "name and selector are mutually exclusive";
    private static final Pattern IDENTIFIER = Pattern.compile("[_a-zA-Z][_a-zA-Z0-9]*");

    private PolicyRules() {}

    /** Whether the conditions have changed; unchanged ones aren't compiled again. */
    static boolean conditionsChanged(Field policy, JsonNode old) {
        JsonNode spec = policy.at("spec").value();
        return !spec.path("paramKind").equals(old.path("spec").path("paramKind"))
                || !Semantic.equal(
                        "admissionregistration.v1.MatchCondition",
                        spec.path("matchConditions"),
                        old.at("/spec/matchConditions"));
    }

    /** Checks the fields that both kinds of policies have. */
    static void common(Field spec, boolean conditions) {
        spec.at("failurePolicy").requiredOneOf(List.of("Fail", "Ignore"));
        Field kind = spec.at("paramKind");
        if (kind.set()) {
            paramKind(kind);
        }
        Field constraints = spec.at("matchConstraints");
        if (constraints.set()) {
            resources(constraints);
            constraints.at("resourceRules").needed();
        } else {
            constraints.required("");
        }
        if (conditions) {
            conditions(spec.at("matchConditions"), kind.set());
        }
    }

    private static void paramKind(Field kind) {
        Field version = kind.at("apiVersion");
        String text = version.text();
        int slash = text.indexOf('/');
        if (text.isEmpty()) {
            version.required("");
        } else if (slash != text.lastIndexOf('/')) {
            version.invalid("unexpected GroupVersion string: " + text);
        } else {
            String group = text.substring(0, Math.max(slash, 0));
            String bare = text.substring(slash + 1);
            if (!group.isEmpty()) {
                joined(version, group, "", NameRules.dns1123Subdomain(group));
            }
            if (bare.isEmpty()) {
                version.invalid("version must be specified");
            } else {
                joined(version, bare, "", NameRules.dns1035Label(bare));
            }
        }
        Field name = kind.at("kind");
        if (name.empty()) {
            name.required("");
        } else {
            joined(
                    name,
                    name.text(),
                    "may have mixed case, but should otherwise match: ",
                    NameRules.dns1035Label(name.text().toLowerCase(Locale.ROOT)));
        }
    }

    private static void joined(Field field, String value, String intro, List<String> complaints) {
        if (!complaints.isEmpty()) {
            field.invalid(value, intro + String.join(",", complaints));
        }
    }

    private static void resources(Field match) {
        match.at("matchPolicy").requiredOneOf(List.of("Equivalent", "Exact"));
        for (String name : List.of("namespaceSelector", "objectSelector")) {
            Field selector = match.at(name);
            if (selector.set()) {
                SelectorRules.validate(selector);
            } else {
                selector.required("");
            }
        }
        for (String rules : List.of("resourceRules", "excludeResourceRules")) {
            for (Field rule : match.at(rules).items()) {
                Set<String> names = new HashSet<>();
                for (Field name : rule.at("resourceNames").items()) {
                    name.follows(text -> NameRules.pathSegment(text, false));
                    if (!names.add(name.text())) {
                        name.duplicate();
                    }
                }
                WebhookRules.rule(rule);
            }
        }
    }

    /** Refuses rules for DELETE, because a deleted object can't be changed. */
    static void changesOnly(Field match) {
        Field rules = match.at("resourceRules");
        for (Field rule : rules.items()) {
            for (Field operation : rule.at("operations").items()) {
                operation.called(rules.path() + ".operations").optionalOneOf(CHANGES);
            }
        }
    }

    /**
     * Conditions of a policy or webhook.
     *
     * @param params whether they may use parameters
     */
    static void conditions(Field conditions, boolean params) {
        if (conditions.empty()) {
            return;
        }
        int count = conditions.size();
        if (count > MAX_CONDITIONS) {
            conditions.tooMany(count, MAX_CONDITIONS);
        }
        Expressions language = Expressions.over(RequestTypes.of(params, true));
        Set<String> names = new HashSet<>();
        for (Field condition : conditions.items()) {
            Field expression = condition.at("expression");
            String text = expression.text().strip();
            if (text.isEmpty()) {
                expression.required("");
            } else {
                compiles(expression, text, language, List.of("bool"));
            }
            Field name = condition.at("name");
            name.needed(NameRules::qualifiedName);
            if (!name.empty() && !names.add(name.text())) {
                name.duplicate();
            }
        }
    }

    static void compiles(Field expression, String text, Expressions language, List<String> types) {
        RequestExpression.compile(language, text, types)
                .report(expression.path(), text, expression.errors());
    }

    static void variables(Field variables, PolicyLanguage language) {
        List<Field> all = variables.items();
        for (int i = 0; i < all.size(); i++) {
            Field variable = all.get(i);
            Field name = variable.at("name");
            if (name.text().isBlank()) {
                name.required("name is not specified");
            } else if (!IDENTIFIER.matcher(name.text()).matches()
                    || FieldNames.isReserved(name.text())) {
                name.invalid("must be a valid CEL identifier");
            }
            Field expression = variable.at("expression");
            if (expression.text().isBlank()) {
                expression.required("expression is not specified");
            } else if (i < language.variables().size()) {
                language.variables()
                        .get(i)
                        .report(expression.path(), expression.text(), expression.errors());
            }
        }
    }

    static void binding(Field spec) {
        spec.at("policyName").needed(NameRules::dns1123Subdomain);
        if (spec.at("paramRef").set()) {
            params(spec.at("paramRef"));
        }
        if (spec.at("matchResources").set()) {
            resources(spec.at("matchResources"));
        }
    }

    private static void params(Field params) {
        Field name = params.at("name");
        Field selector = params.at("selector");
        if (!name.empty()) {
            name.follows(text -> NameRules.pathSegment(text, false));
            if (selector.set()) {
                name.forbidden(EITHER);
            }
        }
        if (selector.set()) {
            SelectorRules.validate(selector);
            if (!name.empty()) {
                selector.forbidden(EITHER);
            }
        } else if (name.empty()) {
            params.required("one of name or selector must be specified");
        }
        params.at("parameterNotFoundAction").nonEmptyOneOf(List.of("Deny", "Allow"));
    }
}
