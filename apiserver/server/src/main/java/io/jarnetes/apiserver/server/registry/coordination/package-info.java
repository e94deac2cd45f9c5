/** The kinds of {@code coordination.k8s.io}: Leases and their candidates. */
@NullMarked
package io.jarnetes.apiserver.server.registry.coordination;

import org.jspecify.annotations.NullMarked;
