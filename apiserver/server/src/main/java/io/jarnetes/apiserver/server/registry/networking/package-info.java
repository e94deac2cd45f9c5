/** The kinds of {@code networking.k8s.io}: Ingresses, NetworkPolicies and addresses. */
@NullMarked
package io.jarnetes.apiserver.server.registry.networking;

import org.jspecify.annotations.NullMarked;
