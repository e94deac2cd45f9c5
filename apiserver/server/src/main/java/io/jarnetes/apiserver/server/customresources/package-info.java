/**
 * Custom resources: what a CustomResourceDefinition declares is served like a built-in resource.
 * {@link io.jarnetes.apiserver.server.customresources.CustomResources} is the whole surface.
 *
 * <p>Invariants: a resource is served only while its definition is Established; an object is pruned
 * and defaulted by the schema of its version before any other code sees it.
 *
 * <p>Threads: one informer follows the definitions and replaces immutable snapshots; requests read
 * whichever snapshot is there. Until the informer has all definitions, a request installs the one
 * that it needs.
 */
@NullMarked
package io.jarnetes.apiserver.server.customresources;

import org.jspecify.annotations.NullMarked;
