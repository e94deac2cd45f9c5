/** The kinds of {@code storagemigration.k8s.io}: StorageVersionMigrations. */
@NullMarked
package io.jarnetes.apiserver.server.registry.storagemigration;

import org.jspecify.annotations.NullMarked;
