package io.jarnetes.apiserver.server.registry.scheduling;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** PodGroups: Pods that are scheduled together. */
public final class PodGroups {

    public static final Declaration KIND =
            Declaration.of("scheduling.k8s.io", "podgroups").notValidated();

    private PodGroups() {}
}
