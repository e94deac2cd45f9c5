package io.jarnetes.apiserver.server.registry.policy;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.IntOrPercent;
import io.jarnetes.kubemodel.syntax.NameRules;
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

    private static final String PERCENT =
            NameRules.regex(
                    "a valid percent string must be a numeric string followed by an ending '%'",
                    "[0-9]+%", "1%", "93%");

    private PodDisruptionBudgets() {}

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        Field least = spec.at("minAvailable");
        Field most = spec.at("maxUnavailable");
        if (least.set() && most.set()) {
            spec.errors()
                    .invalid(
                            spec.path(),
                            InternalForm.of("PodDisruptionBudgetSpec", spec.value()),
                            "minAvailable and maxUnavailable cannot be both set");
        }
        share(least);
        share(most);
        if (spec.at("selector").set()) {
            SelectorRules.validate(
                    spec.at("selector").value(), spec.path() + ".selector", object.errors());
        }
        spec.at("unhealthyPodEvictionPolicy").supported(List.of("AlwaysAllow", "IfHealthyBudget"));
    }

    /** A number, or a percentage of at most 100. */
    private static void share(Field share) {
        if (share.value().isString()) {
            String text = share.text();
            if (!text.matches("[0-9]+%")) {
                share.invalid(PERCENT);
            } else if (IntOrPercent.exceedsAll(text)) {
                share.invalid("must not be greater than 100%");
            }
        } else if (share.set()) {
            share.nonNegative();
        }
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
