package io.jarnetes.apiserver.server.registry.coordination;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** LeaseCandidates, for coordinated leader election. */
public final class LeaseCandidates {

    public static final Declaration KIND =
            Declaration.of("coordination.k8s.io", "leasecandidates").notValidated();

    private LeaseCandidates() {}
}
