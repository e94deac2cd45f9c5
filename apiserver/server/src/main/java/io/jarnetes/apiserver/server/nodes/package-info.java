/**
 * How this server reaches kubelets and Pods: addresses, gateways and TLS.
 *
 * <p>Invariant: every address of a node or Pod passes {@link
 * io.jarnetes.apiserver.server.nodes.NodeRoutes} before it is dialled, so that none is a simulated
 * node's made-up one. Everything is safe for all threads.
 */
@NullMarked
package io.jarnetes.apiserver.server.nodes;

import org.jspecify.annotations.NullMarked;
