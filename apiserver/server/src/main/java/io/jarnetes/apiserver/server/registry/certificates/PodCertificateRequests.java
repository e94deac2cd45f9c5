package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** PodCertificateRequests, in which a kubelet asks for a Pod's certificate. */
public final class PodCertificateRequests {

    public static final Declaration KIND =
            Declaration.of("certificates.k8s.io", "podcertificaterequests").notValidated();

    private PodCertificateRequests() {}
}
