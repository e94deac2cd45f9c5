package io.jarnetes.apiserver.server.registry.policy;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.apps.IntOrPercentRules;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** PodDisruptionBudgets: how many Pods an eviction must leave available. */
public final class PodDisruptionBudgets implements Strategy {

    public static final Declaration KIND =
            Declaration.of("policy", "poddisruptionbudgets")
                    .names(NameRule.PATH_SEGMENT)
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    .strategy(_ -> new PodDisruptionBudgets());

    private PodDisruptionBudgets() {}

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        Field least = spec.at("minAvailable");
        Field most = spec.at("maxUnavailable");
        if (least.set() && most.set()) {
            spec.invalidAs(
                    "PodDisruptionBudgetSpec",
                    "minAvailable and maxUnavailable cannot be both set");
        }
        for (Field share : List.of(least, most)) {
            IntOrPercentRules.wellFormed(share);
            IntOrPercentRules.atMostAll(share);
        }
        SelectorRules.validate(spec.at("selector"));
        spec.at("unhealthyPodEvictionPolicy")
                .optionalOneOf(List.of("AlwaysAllow", "IfHealthyBudget"));
    }

    @Override
    public void validateStatusUpdate(Field object, ObjectNode old) {
        ConditionRules.validate(object.at("status").at("conditions"));
        for (String field :
                List.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")) {
            object.at("status").at(field).nonNegative();
        }
    }
}
