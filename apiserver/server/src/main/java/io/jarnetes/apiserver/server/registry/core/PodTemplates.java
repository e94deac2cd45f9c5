package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** PodTemplates: a template of Pods as an object of its own. */
public final class PodTemplates implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "podtemplates")
                    .generation(Generation.BODY)
                    .returnsDeleted()
                    .podSpec("template.spec")
                    .strategy(with -> new PodTemplates(new PodRules(with.allowPrivileged())));

    private final PodRules pods;

    private PodTemplates(PodRules pods) {
        this.pods = pods;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WorkloadWarnings.podTemplate(object, old);
    }

    @Override
    public void validate(Field object) {
        pods.validateTemplate(object.at("template"));
    }
}
