/** The kinds of {@code node.k8s.io}: RuntimeClasses. */
@NullMarked
package io.jarnetes.apiserver.server.registry.node;

import org.jspecify.annotations.NullMarked;
