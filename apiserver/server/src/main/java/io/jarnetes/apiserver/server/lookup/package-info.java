/**
 * Read access to the cluster's objects, for packages that must not depend on the registry. The
 * package {@code listers} implements it. Any request's thread may call it.
 */
@NullMarked
package io.jarnetes.apiserver.server.lookup;

import org.jspecify.annotations.NullMarked;
