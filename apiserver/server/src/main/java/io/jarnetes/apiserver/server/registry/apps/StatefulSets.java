package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;

/** StatefulSets. */
public final class StatefulSets {

    public static final Declaration KIND =
            Declaration.of("apps", "statefulsets")
                    .names(NameRule.LABEL)
                    .generation(Generation.SPEC)
                    .podSpec("spec.template.spec")
                    .disabled("spec.updateStrategy.rollingUpdate.maxUnavailable")
                    .strategy(with ->
                            new WorkloadStrategy(
                                    WorkloadStrategy.Kind.STATEFUL_SET,
                                    new PodRules(with.allowPrivileged())));

    private StatefulSets() {}
}
