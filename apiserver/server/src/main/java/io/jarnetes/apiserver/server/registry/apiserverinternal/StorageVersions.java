package io.jarnetes.apiserver.server.registry.apiserverinternal;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** StorageVersions: the version in which each API server stores a resource. */
public final class StorageVersions {

    public static final Declaration KIND =
            Declaration.of("internal.apiserver.k8s.io", "storageversions").notValidated();

    private StorageVersions() {}
}
