package io.jarnetes.apiserver.server.registry.storagemigration;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** StorageVersionMigrations: requests to store the objects of a resource again. */
public final class StorageVersionMigrations {

    public static final Declaration KIND =
            Declaration.of("storagemigration.k8s.io", "storageversionmigrations").notValidated();

    private StorageVersionMigrations() {}
}
