package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.ReplicaCounters;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** ReplicaSets: a number of identical Pods. */
public final class ReplicaSets implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apps", "replicasets")
                    .generation(Generation.SPEC)
                    .podSpec("spec.template.spec")
                    .strategy(with -> new ReplicaSets(new PodRules(with.allowPrivileged())));

    private final PodRules pods;

    private ReplicaSets(PodRules pods) {
        this.pods = pods;
    }

    @Override
    public void validate(Field set) {
        Field spec = set.at("spec");
        spec.at("replicas").nonNegative();
        spec.at("minReadySeconds").nonNegative();
        selectorAndTemplate(spec, pods);
    }

    /** Upstream has one rule for Deployments and ReplicaSets, so its errors name either kind. */
    static void selectorAndTemplate(Field spec, PodRules pods) {
        WorkloadRules.requiredSelector(spec.at("selector"), "deployment");
        if (WorkloadRules.compareLabels(spec)) {
            WorkloadRules.template(spec.at("template"), pods, "ReplicaSet");
        } else {
            SelectorRules.invalid(spec.at("selector"), "invalid label selector");
        }
    }

    @Override
    public void validateUpdate(Field set, ObjectNode old) {
        validate(set);
        WorkloadRules.selectorUnchanged(set, old);
    }

    @Override
    public void validateStatusUpdate(Field set, ObjectNode old) {
        ReplicaCounters.ofReplicaSet(set.at("status"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WorkloadWarnings.replicas(object, old);
    }
}
