package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.ReplicaCounters;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Deployments: ReplicaSets that replace one another when the template changes. */
public final class Deployments implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apps", "deployments")
                    .generation(Generation.SPEC_AND_ANNOTATIONS)
                    .podSpec("spec.template.spec")
                    .statusKeeps("metadata.labels")
                    .strategy(with -> new Deployments(new PodRules(with.allowPrivileged())));

    private static final List<String> COUNTERS =
            List.of(
                    "observedGeneration",
                    "replicas",
                    "updatedReplicas",
                    "readyReplicas",
                    "availableReplicas",
                    "unavailableReplicas",
                    "terminatingReplicas",
                    "collisionCount");

    private final PodRules pods;

    private Deployments(PodRules pods) {
        this.pods = pods;
    }

    @Override
    public void validate(Field deployment) {
        Field spec = deployment.at("spec");
        spec.at("replicas").nonNegative();
        ReplicaSets.selectorAndTemplate(spec, pods);
        strategy(spec.at("strategy"));
        spec.at("minReadySeconds").nonNegative();
        spec.at("revisionHistoryLimit").nonNegative();
        Field deadline = spec.at("progressDeadlineSeconds");
        deadline.nonNegative();
        if (deadline.set() && deadline.number() <= spec.at("minReadySeconds").number()) {
            deadline.invalid("must be greater than minReadySeconds");
        }
    }

    private static void strategy(Field strategy) {
        Field rolling = strategy.at("rollingUpdate");
        switch (strategy.at("type").text()) {
            case "Recreate" ->
                    rolling.forbiddenIfSet(
                            "may not be specified when strategy `type` is 'Recreate'");
            case "RollingUpdate" -> rollingUpdate(rolling);
            default ->
                    strategy.notSupported(
                            InternalForm.of("DeploymentStrategy", strategy.value()),
                            List.of("Recreate", "RollingUpdate"));
        }
    }

    private static void rollingUpdate(Field rolling) {
        if (!rolling.set()) {
            rolling.required("");
            return;
        }
        Field unavailable = rolling.at("maxUnavailable");
        Field surge = rolling.at("maxSurge");
        IntOrPercentRules.wellFormed(unavailable);
        IntOrPercentRules.wellFormed(surge);
        if (IntOrPercentRules.isZero(unavailable) && IntOrPercentRules.isZero(surge)) {
            unavailable.invalid(unavailable.value(), "may not be 0 when `maxSurge` is 0");
        }
        IntOrPercentRules.atMostAll(unavailable);
    }

    @Override
    public void validateUpdate(Field deployment, ObjectNode old) {
        validate(deployment);
        WorkloadRules.selectorUnchanged(deployment, old);
    }

    @Override
    public void validateStatusUpdate(Field deployment, ObjectNode old) {
        Field status = deployment.at("status");
        List<String> parts = List.of("updatedReplicas", "readyReplicas", "availableReplicas");
        ReplicaCounters.validate(status, COUNTERS, parts, "readyReplicas");
        WorkloadRules.collisionCount(status, old);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WorkloadWarnings.replicas(object, old);
    }
}
