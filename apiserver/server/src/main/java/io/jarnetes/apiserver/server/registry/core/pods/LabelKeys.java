package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code matchLabelKeys} and {@code mismatchLabelKeys}, which select other pods by the values of a
 * pod's own labels.
 */
final class LabelKeys {

    private LabelKeys() {}

    /**
     * Adds the values to the selectors of a new pod, so that later changes of labels don't count.
     */
    static void merge(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        List<JsonNode> terms = new ArrayList<>(Trees.items(spec, "topologySpreadConstraints"));
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode affinity = spec.path("affinity").path(kind);
            affinity.path(SchedulingRules.REQUIRED).forEach(terms::add);
            affinity.path(SchedulingRules.PREFERRED)
                    .forEach(each -> terms.add(each.path("podAffinityTerm")));
        }
        JsonNode labels = pod.path("metadata").path("labels");
        for (JsonNode term : terms) {
            if (term.get("labelSelector") instanceof ObjectNode selector) {
                add(selector, Trees.texts(term, "matchLabelKeys"), "In", labels);
                add(selector, Trees.texts(term, "mismatchLabelKeys"), "NotIn", labels);
            }
        }
    }

    private static void add(
            ObjectNode selector, List<String> keys, String operator, JsonNode labels) {
        for (String key : keys) {
            if (labels.has(key)) {
                Trees.children(selector, "matchExpressions")
                        .addObject()
                        .put("key", key)
                        .put("operator", operator)
                        .putArray("values")
                        .add(labels.get(key));
            }
        }
    }

    /** Checks a term of affinity or a constraint of topology spread. */
    static void validate(Field term) {
        Field matched = term.at("matchLabelKeys");
        Field mismatched = term.at("mismatchLabelKeys");
        for (Field keys : List.of(matched, mismatched)) {
            if (term.at("labelSelector").set()) {
                keys.items().forEach(key -> key.follows(NameRules::qualifiedName));
            } else {
                keys.forbiddenUnlessEmpty("must not be specified when labelSelector is not set");
            }
        }
        selectedOnce(term, matched.texts());
        Set<String> excluded = new HashSet<>(mismatched.texts());
        for (Field key : matched.items()) {
            if (excluded.contains(key.text())) {
                key.invalid("exists in both matchLabelKeys and mismatchLabelKeys");
            }
        }
    }

    /** After {@link #merge}, a key that the client also put into the selector is there twice. */
    private static void selectedOnce(Field term, List<String> keys) {
        JsonNode selector = term.value().path("labelSelector");
        Set<String> seen = new HashSet<>(selector.path("matchLabels").propertyNames());
        for (JsonNode expression : selector.path("matchExpressions")) {
            String key = Trees.text(expression, "key");
            if (!seen.add(key) && keys.contains(key)) {
                term.item(keys.lastIndexOf(key))
                        .invalid(key, "exists in both matchLabelKeys and labelSelector");
            }
        }
    }
}
