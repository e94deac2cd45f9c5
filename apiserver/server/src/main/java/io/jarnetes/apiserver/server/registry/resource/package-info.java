/**
 * The rules of dynamic resource allocation: classes and slices of devices, and claims for them.
 * Only {@code AdminAccess} reads other objects.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.resource;

import org.jspecify.annotations.NullMarked;
