/** The list of the built-in kinds, and the registry that is built from it. */
@NullMarked
package io.jarnetes.apiserver.server.registry.builtin;

import org.jspecify.annotations.NullMarked;
