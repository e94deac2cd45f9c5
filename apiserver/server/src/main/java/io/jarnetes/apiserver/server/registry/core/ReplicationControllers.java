package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** ReplicationControllers, the predecessors of ReplicaSets. */
public final class ReplicationControllers implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "replicationcontrollers")
                    .prefix(NameRule.PATH_SEGMENT)
                    .generation(Generation.SPEC)
                    .dependents(Dependents.ORPHANED)
                    .podSpec("spec.template.spec")
                    .selectors(FieldLabels.of().count("status.replicas", "status.replicas"))
                    .strategy(with ->
                            new ReplicationControllers(new PodRules(with.allowPrivileged())));

    private final PodRules pods;

    private ReplicationControllers(PodRules pods) {
        this.pods = pods;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WorkloadWarnings.replicationController(object, old);
    }

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        spec.at("minReadySeconds").nonNegative();
        spec.at("selector").needed();
        spec.at("replicas").nonNegative();
        Field template = spec.at("template");
        if (!template.set()) {
            template.required("");
            return;
        }
        JsonNode labels = template.at("metadata").at("labels").value();
        boolean matches =
                Trees.map(labels)
                        .entrySet()
                        .containsAll(Trees.map(spec.at("selector").value()).entrySet());
        if (!matches) {
            template.at("metadata")
                    .at("labels")
                    .invalid("`selector` does not match template `labels`");
        }
        pods.validateTemplate(template.value(), template.path(), object.errors());
        Field policy = template.at("spec").at("restartPolicy");
        policy.supported(List.of("Always"));
        if (template.at("spec").at("activeDeadlineSeconds").set()) {
            template.at("spec")
                    .at("activeDeadlineSeconds")
                    .forbidden("activeDeadlineSeconds in ReplicationController is not Supported");
        }
    }

    @Override
    public void validateStatusUpdate(Field object, ObjectNode old) {
        ReplicaCounters.counters(
                object.at("status"),
                List.of(
                        "replicas",
                        "fullyLabeledReplicas",
                        "readyReplicas",
                        "availableReplicas",
                        "observedGeneration"),
                List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
                "readyReplicas");
    }
}
