package io.jarnetes.apiserver.server.registry.workloads;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.pods.PodRules;

/** DaemonSets. */
public final class DaemonSets {

    public static final Declaration KIND =
            Declaration.of("apps", "daemonsets")
                    .generation(Generation.SPEC)
                    .podSpec("spec.template.spec")
                    .strategy(with ->
                            new WorkloadStrategy(
                                    WorkloadStrategy.Kind.DAEMON_SET,
                                    new PodRules(with.allowPrivileged())));

    private DaemonSets() {}
}
