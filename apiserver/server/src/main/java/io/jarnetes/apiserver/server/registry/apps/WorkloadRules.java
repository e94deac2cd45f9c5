package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The rules that Deployments, ReplicaSets, StatefulSets and DaemonSets share. */
final class WorkloadRules {

    private WorkloadRules() {}

    /**
     * Checks a selector that is set.
     *
     * @param kind as the error names it
     */
    static void selector(Field selector, String kind) {
        SelectorRules.validate(selector);
        if (selector.at("matchLabels").empty() && selector.at("matchExpressions").empty()) {
            SelectorRules.invalid(selector, "empty selector is invalid for " + kind);
        }
    }

    static void requiredSelector(Field selector, String kind) {
        if (selector.set()) {
            selector(selector, kind);
        } else {
            selector.required("");
        }
    }

    static void selectorUnchanged(Field workload, JsonNode old) {
        Field spec = workload.at("spec");
        Field selector = spec.at("selector");
        if (!Semantic.equalIn(
                "apps.v1.DeploymentSpec", "selector", spec.value(), old.path("spec"))) {
            SelectorRules.invalid(selector, Field.IMMUTABLE);
        }
    }

    /** Checks the template's labels; false if that is impossible, as the selector is invalid. */
    static boolean compareLabels(Field spec) {
        JsonNode selector = spec.at("selector").value();
        boolean valid = SelectorRules.isValid(selector);
        if (valid) {
            SelectorRules.matchesTemplate(
                    selector, spec.at("template").at("metadata").at("labels"));
        }
        return valid;
    }

    /**
     * Checks the template of Pods that run until they are deleted.
     *
     * @param kind as the error names it
     */
    static void template(Field template, PodRules pods, String kind) {
        pods.validateTemplate(template);
        Field pod = template.at("spec");
        // The rules of Pods have reported an unknown policy.
        if (List.of("OnFailure", "Never").contains(pod.at("restartPolicy").text())) {
            pod.at("restartPolicy").alwaysOneOf(List.of("Always"));
        }
        pod.at("activeDeadlineSeconds")
                .forbiddenIfSet("activeDeadlineSeconds in " + kind + " is not Supported");
    }

    /** The count is a part of the hash by which a controller finds its revisions. */
    static void collisionCount(Field status, JsonNode old) {
        Field count = status.at("collisionCount");
        if (count.value().asLong(Long.MIN_VALUE)
                < old.path("status").path("collisionCount").asLong(Long.MIN_VALUE)) {
            count.invalidNumber("cannot be decremented");
        }
    }
}
