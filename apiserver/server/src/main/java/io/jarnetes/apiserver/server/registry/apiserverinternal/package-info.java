/** The kinds of {@code internal.apiserver.k8s.io}: StorageVersions. */
@NullMarked
package io.jarnetes.apiserver.server.registry.apiserverinternal;

import org.jspecify.annotations.NullMarked;
