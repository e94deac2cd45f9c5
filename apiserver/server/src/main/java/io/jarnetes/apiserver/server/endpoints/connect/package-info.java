/**
 * Subresources that clients connect to instead of reading an object: logs, exec, attach,
 * port-forward and the proxies. {@link io.jarnetes.apiserver.server.endpoints.connect.Connections}
 * is the entry point.
 *
 * <p>Invariants: a user's credentials reach no kubelet and no Pod. Each request has a connection of
 * its own to the other side, which ends with it. Threads: a request blocks its virtual thread, and
 * a tunnel takes a second one.
 */
@NullMarked
package io.jarnetes.apiserver.server.endpoints.connect;

import org.jspecify.annotations.NullMarked;
