package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** ResourcePoolStatusRequests: requests for a report on free devices. */
public final class ResourcePoolStatusRequests {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "resourcepoolstatusrequests").notValidated();

    private ResourcePoolStatusRequests() {}
}
