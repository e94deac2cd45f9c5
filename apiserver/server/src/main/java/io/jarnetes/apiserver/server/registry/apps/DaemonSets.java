package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;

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
