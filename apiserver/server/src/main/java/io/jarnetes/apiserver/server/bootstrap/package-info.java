/**
 * Creates what every cluster has from the start: namespaces, RBAC policy, the {@code kubernetes}
 * Service and its endpoints, priority classes, flow control, leases; and the serving certificate of
 * a server that was given none.
 *
 * <p>Invariant: objects that are already as they should be aren't written again, so a restart
 * writes nothing but its leases.
 *
 * <p>Threads: one for each independent part, ended by closing. Those that renew something that
 * expires are platform threads, the others virtual.
 */
@NullMarked
package io.jarnetes.apiserver.server.bootstrap;

import org.jspecify.annotations.NullMarked;
