package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** ClusterTrustBundles: sets of CA certificates. */
public final class ClusterTrustBundles {

    public static final Declaration KIND =
            Declaration.of("certificates.k8s.io", "clustertrustbundles").notValidated();

    private ClusterTrustBundles() {}
}
