package io.jarnetes.apiserver.server.registry.workloads;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.pods.PodRules;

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
