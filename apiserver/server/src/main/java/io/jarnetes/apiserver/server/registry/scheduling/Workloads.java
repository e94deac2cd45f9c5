package io.jarnetes.apiserver.server.registry.scheduling;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** Workloads: the templates of PodGroups. */
public final class Workloads {

    public static final Declaration KIND =
            Declaration.of("scheduling.k8s.io", "workloads").notValidated();

    private Workloads() {}
}
