package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rules for where a pod may run: affinity, tolerations, topology spread, gates. */
final class SchedulingRules {

    static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
    private static final List<String> EFFECTS =
            List.of("NoSchedule", "PreferNoSchedule", "NoExecute");
    private static final List<String> WHEN_UNSATISFIABLE =
            List.of("DoNotSchedule", "ScheduleAnyway");
    private static final List<String> INCLUSION = List.of("Honor", "Ignore");

    private SchedulingRules() {}

    static void affinity(Field affinity) {
        Field node = affinity.at("nodeAffinity");
        node.at(REQUIRED).whenSet(NodeSelectorRules::validate);
        for (Field term : node.at(PREFERRED).items()) {
            weight(term.at("weight"));
            NodeSelectorRules.term(term.at("preference"), false);
        }
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            affinity.at(kind).at(REQUIRED).items().forEach(SchedulingRules::podTerm);
            for (Field term : affinity.at(kind).at(PREFERRED).items()) {
                weight(term.at("weight"));
                podTerm(term.at("podAffinityTerm"));
            }
        }
    }

    private static void weight(Field weight) {
        if (weight.number() <= 0 || weight.number() > 100) {
            weight.invalidNumber("must be in the range 1-100");
        }
    }

    private static void podTerm(Field term) {
        SelectorRules.validate(term.at("labelSelector"));
        SelectorRules.validate(term.at("namespaceSelector"));
        for (String namespace : term.at("namespaces").texts()) {
            term.at("namespace").invalid(namespace, NameRules.dns1123Label(namespace));
        }
        LabelKeys.validate(term);
        topologyKey(term.at("topologyKey"));
        term.at("topologyKey").follows(NameRules::qualifiedName);
    }

    private static void topologyKey(Field key) {
        if (key.empty()) {
            key.required("can not be empty");
        }
    }

    static void tolerations(Field tolerations) {
        tolerations.items().forEach(SchedulingRules::toleration);
    }

    private static void toleration(Field toleration) {
        Field operator = toleration.at("operator");
        Field effect = toleration.at("effect");
        toleration.at("key").unlessEmpty(NameRules::qualifiedName);
        if (toleration.at("key").empty() && !operator.text().equals("Exists")) {
            operator.invalidText(
                    "operator must be Exists when `key` is empty, which means \"match all values"
                            + " and all keys\"");
        }
        if (toleration.at("tolerationSeconds").set() && !effect.text().equals("NoExecute")) {
            effect.invalidText("effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        operator(operator, toleration.at("value").text());
        if (!effect.empty()) {
            effect.optionalOneOf(EFFECTS);
        }
    }

    private static void operator(Field operator, String value) {
        switch (operator.text()) {
            case "", "Equal" -> {
                List<String> complaints = NameRules.labelValue(value);
                if (!complaints.isEmpty()) {
                    operator.invalid(value, String.join(";", complaints));
                }
            }
            case "Exists" -> {
                if (!value.isEmpty()) {
                    operator.invalid(value, "value must be empty when `operator` is 'Exists'");
                }
            }
            // The feature gate for these operators is off by default.
            case "Lt", "Gt" ->
                    operator.notSupported(operator.text(), List.of("Equal", "Exists", "Lt", "Gt"));
            default -> operator.alwaysOneOf(List.of("Equal", "Exists"));
        }
    }

    static void topology(Field list) {
        List<Field> constraints = list.items();
        List<List<String>> pairs = constraints.stream().map(SchedulingRules::pair).toList();
        for (int i = 0; i < constraints.size(); i++) {
            Field each = constraints.get(i);
            Field when = each.at("whenUnsatisfiable");
            positive(each.at("maxSkew"));
            topologyKey(each.at("topologyKey"));
            when.alwaysOneOf(WHEN_UNSATISFIABLE);
            if (pairs.lastIndexOf(pairs.get(i)) > i) {
                String shown = "{" + String.join(", ", pairs.get(i)) + "}";
                each.at("{topologyKey, whenUnsatisfiable}").duplicate(shown);
            }
            each.at("minDomains").whenSet(domains -> minDomains(domains, when.text()));
            each.at("nodeAffinityPolicy").optionalOneOf(INCLUSION);
            each.at("nodeTaintsPolicy").optionalOneOf(INCLUSION);
            LabelKeys.validate(each);
            SelectorRules.validate(each.at("labelSelector"));
        }
    }

    /** The two values that identify a constraint. */
    private static List<String> pair(Field constraint) {
        return List.of(
                constraint.at("topologyKey").text(), constraint.at("whenUnsatisfiable").text());
    }

    private static void minDomains(Field domains, String when) {
        positive(domains);
        if (!when.equals("DoNotSchedule")) {
            domains.invalid(
                    "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " + when);
        }
    }

    private static void positive(Field count) {
        if (count.number() <= 0) {
            count.invalidNumber("must be greater than zero");
        }
    }

    static void gates(Field gates) {
        Set<String> seen = new HashSet<>();
        for (Field gate : gates.items()) {
            Field name = gate.at("name").called(gate.path());
            name.follows(NameRules::qualifiedName);
            name.unique(seen);
        }
    }
}
