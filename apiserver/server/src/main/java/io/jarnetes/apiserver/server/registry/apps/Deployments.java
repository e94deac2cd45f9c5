package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;

/** Deployments. */
public final class Deployments {

    public static final Declaration KIND =
            Declaration.of("apps", "deployments")
                    .generation(Generation.SPEC_AND_ANNOTATIONS)
                    .podSpec("spec.template.spec")
                    .statusKeeps("metadata.labels")
                    .strategy(with ->
                            new WorkloadStrategy(
                                    WorkloadStrategy.Kind.DEPLOYMENT,
                                    new PodRules(with.allowPrivileged())));

    private Deployments() {}
}
