package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** When a container is restarted: after it has exited, or to change its resources. */
final class RestartRules {

    static final List<String> RESIZABLE = List.of("cpu", "memory");
    private static final List<String> RESIZE_RESTARTS = List.of("NotRequired", "RestartContainer");
    private static final List<String> RESTART = List.of("Always", "Never", "OnFailure");
    private static final String RESTART_ALL = "RestartAllContainers";
    private static final int MAX_RULES = 20;
    private static final int MAX_EXIT_CODES = 255;

    private RestartRules() {}

    static void onExit(Field container) {
        Field policy = container.at("restartPolicy");
        Field rules = container.at("restartPolicyRules");
        if (!policy.set() && !rules.empty()) {
            policy.required("must specify restartPolicy when restart rules are used");
        }
        policy.optionalOneOf(RESTART);
        rules.maxItems(MAX_RULES);
        for (Field rule : rules.items()) {
            rule.at("action").alwaysOneOf(List.of("Restart", RESTART_ALL));
            Field codes = rule.at("exitCodes");
            if (codes.set()) {
                codes.at("operator").alwaysOneOf(List.of("In", "NotIn"));
                codes.at("values").maxItems(MAX_EXIT_CODES);
            } else {
                codes.required("must be specified");
            }
        }
    }

    static void onResize(Field policies, JsonNode spec) {
        Set<String> resources = new HashSet<>();
        for (Field policy : policies.items()) {
            policy.at("resourceName").called(policy.path()).unique(resources);
            // Upstream's errors name the list, not its item.
            policy.at("resourceName").called(policies.path()).nonEmptyOneOf(RESIZABLE);
            Field restart = policy.at("restartPolicy").called(policies.path());
            restart.nonEmptyOneOf(RESIZE_RESTARTS);
            if (Trees.text(spec, "restartPolicy").equals("Never")
                    && !restart.text().equals("NotRequired")) {
                restart.invalid("must be 'NotRequired' when pod `restartPolicy` is 'Never'");
            }
        }
    }

    /** For an init container that ends by itself. */
    static void neverOnResize(Field policies) {
        for (Field policy : policies.items()) {
            if (policy.at("restartPolicy").text().equals("RestartContainer")) {
                policy.at("restartPolicy")
                        .invalid(
                                "must not be set to 'RestartContainer' for non-sidecar initContainers");
            }
        }
    }

    /** Whether a container or init container can run again after it has exited with this code. */
    static boolean mayRestart(JsonNode spec, JsonNode container, long exitCode) {
        for (JsonNode rule : container.path("restartPolicyRules")) {
            JsonNode codes = rule.path("exitCodes");
            boolean listed =
                    codes.path("values").valueStream().anyMatch(code -> code.asLong() == exitCode);
            if (codes.isObject() && listed == Trees.text(codes, "operator").equals("In")) {
                return true;
            }
        }
        String own = Trees.text(container, "restartPolicy");
        String policy = own.isEmpty() ? Trees.text(spec, "restartPolicy") : own;
        boolean byPolicy = policy.equals("Always") || (policy.equals("OnFailure") && exitCode != 0);
        return (container.isObject() && byPolicy) || restartsAll(spec);
    }

    private static boolean restartsAll(JsonNode spec) {
        return Stream.of("initContainers", "containers")
                .flatMap(list -> spec.path(list).valueStream())
                .flatMap(container -> container.path("restartPolicyRules").valueStream())
                .anyMatch(rule -> Trees.text(rule, "action").equals(RESTART_ALL));
    }
}
