/**
 * How a built-in kind says what sets it apart. Each kind has one {@link
 * io.jarnetes.apiserver.server.registry.declaration.Declaration}, in the package of its API group.
 *
 * <p>Threads: declarations are immutable constants.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.declaration;

import org.jspecify.annotations.NullMarked;
