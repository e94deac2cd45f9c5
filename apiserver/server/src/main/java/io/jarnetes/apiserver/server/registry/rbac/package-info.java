/** The kinds of {@code rbac.authorization.k8s.io}: roles and their bindings. */
@NullMarked
package io.jarnetes.apiserver.server.registry.rbac;

import org.jspecify.annotations.NullMarked;
