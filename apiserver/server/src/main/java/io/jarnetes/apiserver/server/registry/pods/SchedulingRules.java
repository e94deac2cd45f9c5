package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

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

    static void affinity(JsonNode affinity, String at, FieldErrors errors) {
        JsonNode node = affinity.path("nodeAffinity");
        if (Trees.present(node, REQUIRED)) {
            NodeSelectorRules.validate(
                    node.path(REQUIRED), at + ".nodeAffinity." + REQUIRED, errors);
        }
        int i = 0;
        for (JsonNode term : node.path(PREFERRED)) {
            String place = at + ".nodeAffinity." + PREFERRED + "[" + i++ + "]";
            weight(term, place, errors);
            NodeSelectorRules.term(term.path("preference"), place + ".preference", false, errors);
        }
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            pods(affinity.path(kind), at + "." + kind, errors);
        }
    }

    private static void weight(JsonNode term, String at, FieldErrors errors) {
        long weight = term.path("weight").asLong(0);
        if (weight <= 0 || weight > 100) {
            errors.invalid(at + ".weight", weight, "must be in the range 1-100");
        }
    }

    private static void pods(JsonNode affinity, String at, FieldErrors errors) {
        JsonNode required = affinity.path(REQUIRED);
        for (int i = 0; i < required.size(); i++) {
            podTerm(required.path(i), at + "." + REQUIRED + "[" + i + "]", errors);
        }
        JsonNode preferred = affinity.path(PREFERRED);
        for (int i = 0; i < preferred.size(); i++) {
            String place = at + "." + PREFERRED + "[" + i + "]";
            weight(preferred.path(i), place, errors);
            podTerm(preferred.path(i).path("podAffinityTerm"), place + ".podAffinityTerm", errors);
        }
    }

    private static void podTerm(JsonNode term, String at, FieldErrors errors) {
        SelectorRules.validate(term.path("labelSelector"), at + ".labelSelector", errors);
        SelectorRules.validate(term.path("namespaceSelector"), at + ".namespaceSelector", errors);
        for (JsonNode namespace : term.path("namespaces")) {
            String name = namespace.asString("");
            errors.invalid(at + ".namespace", name, NameRules.dns1123Label(name));
        }
        LabelKeys.validate(new Field(term, at, errors));
        String key = Trees.text(term, "topologyKey");
        if (key.isEmpty()) {
            errors.required(at + ".topologyKey", "can not be empty");
        }
        errors.invalid(at + ".topologyKey", key, NameRules.qualifiedName(key));
    }

    static void tolerations(JsonNode list, String path, FieldErrors errors) {
        for (int i = 0; i < list.size(); i++) {
            toleration(list.path(i), path + "[" + i + "]", errors);
        }
    }

    private static void toleration(JsonNode toleration, String at, FieldErrors errors) {
        String key = Trees.text(toleration, "key");
        String operator = Trees.text(toleration, "operator");
        String value = Trees.text(toleration, "value");
        String effect = Trees.text(toleration, "effect");
        if (!key.isEmpty()) {
            errors.invalid(at + ".key", key, NameRules.qualifiedName(key));
        } else if (!operator.equals("Exists")) {
            errors.invalid(
                    at + ".operator",
                    operator,
                    "operator must be Exists when `key` is empty, which means \"match all values"
                            + " and all keys\"");
        }
        if (Trees.present(toleration, "tolerationSeconds") && !effect.equals("NoExecute")) {
            errors.invalid(
                    at + ".effect",
                    effect,
                    "effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        switch (operator) {
            case "", "Equal" -> {
                List<String> complaints = NameRules.labelValue(value);
                if (!complaints.isEmpty()) {
                    errors.invalid(at + ".operator", value, String.join(";", complaints));
                }
            }
            case "Exists" -> {
                if (!value.isEmpty()) {
                    errors.invalid(
                            at + ".operator",
                            value,
                            "value must be empty when `operator` is 'Exists'");
                }
            }
            // The feature gate for these operators is off by default.
            case "Lt", "Gt" ->
                    errors.notSupported(
                            at + ".operator", operator, List.of("Equal", "Exists", "Lt", "Gt"));
            default -> errors.notSupported(at + ".operator", operator, List.of("Equal", "Exists"));
        }
        if (!effect.isEmpty() && !EFFECTS.contains(effect)) {
            errors.notSupported(at + ".effect", effect, EFFECTS);
        }
    }

    static void topology(JsonNode list, String path, FieldErrors errors) {
        for (int i = 0; i < list.size(); i++) {
            JsonNode each = list.path(i);
            String at = path + "[" + i + "]";
            positive(each.path("maxSkew"), at + ".maxSkew", errors);
            String key = Trees.text(each, "topologyKey");
            String when = Trees.text(each, "whenUnsatisfiable");
            if (key.isEmpty()) {
                errors.required(at + ".topologyKey", "can not be empty");
            }
            if (!WHEN_UNSATISFIABLE.contains(when)) {
                errors.notSupported(at + ".whenUnsatisfiable", when, WHEN_UNSATISFIABLE);
            }
            for (int j = i + 1; j < list.size(); j++) {
                if (key.equals(Trees.text(list.path(j), "topologyKey"))
                        && when.equals(Trees.text(list.path(j), "whenUnsatisfiable"))) {
                    errors.duplicate(
                            at + ".{topologyKey, whenUnsatisfiable}",
                            "{" + key + ", " + when + "}");
                    break;
                }
            }
            minDomains(each, when, at + ".minDomains", errors);
            Checks.supported(each, at, "nodeAffinityPolicy", INCLUSION, errors);
            Checks.supported(each, at, "nodeTaintsPolicy", INCLUSION, errors);
            LabelKeys.validate(new Field(each, at, errors));
            SelectorRules.validate(each.path("labelSelector"), at + ".labelSelector", errors);
        }
    }

    private static void minDomains(
            JsonNode constraint, String when, String at, FieldErrors errors) {
        JsonNode domains = constraint.path("minDomains");
        if (!domains.isNumber()) {
            return;
        }
        positive(domains, at, errors);
        if (!when.equals("DoNotSchedule")) {
            errors.invalid(
                    at,
                    domains,
                    "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " + when);
        }
    }

    private static void positive(JsonNode value, String at, FieldErrors errors) {
        if (value.asLong(0) <= 0) {
            errors.invalid(at, value.asLong(0), "must be greater than zero");
        }
    }

    static void gates(JsonNode list, String path, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < list.size(); i++) {
            String at = path + "[" + i + "]";
            String name = Trees.text(list.path(i), "name");
            errors.invalid(at, name, NameRules.qualifiedName(name));
            if (!seen.add(name)) {
                errors.duplicate(at, name);
            }
        }
    }
}
