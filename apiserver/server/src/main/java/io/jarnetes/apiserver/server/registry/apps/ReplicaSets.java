package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;

/** ReplicaSets. */
public final class ReplicaSets {

    public static final Declaration KIND =
            Declaration.of("apps", "replicasets")
                    .generation(Generation.SPEC)
                    .podSpec("spec.template.spec")
                    .strategy(with ->
                            new WorkloadStrategy(
                                    WorkloadStrategy.Kind.REPLICA_SET,
                                    new PodRules(with.allowPrivileged())));

    private ReplicaSets() {}
}
