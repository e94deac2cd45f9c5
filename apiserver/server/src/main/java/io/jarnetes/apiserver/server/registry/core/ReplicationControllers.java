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
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** ReplicationControllers, the predecessors of ReplicaSets. */
public final class ReplicationControllers implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "replicationcontrollers")
                    .prefix(NameRule.PATH_PREFIX)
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
        spec.at("selector").needed();
        Field template = spec.at("template");
        if (!template.set()) {
            template.required("");
            return;
        }
        Field labels = template.at("metadata").at("labels");
        Map<String, String> selector = Trees.map(spec.at("selector").value());
        if (!Trees.map(labels.value()).entrySet().containsAll(selector.entrySet())) {
            labels.invalid("`selector` does not match template `labels`");
        }
        pods.validateTemplate(template);
        Field pod = template.at("spec");
        pod.at("restartPolicy").optionalOneOf(List.of("Always"));
        pod.at("activeDeadlineSeconds")
                .forbiddenIfSet("activeDeadlineSeconds in ReplicationController is not Supported");
    }

    @Override
    public void validateStatusUpdate(Field object, ObjectNode old) {
        ReplicaCounters.ofReplicaSet(object.at("status"));
    }
}
