/**
 * Observes a member and inflicts faults on it, for a launcher in the same process. {@link
 * MemberProbe} is the launcher's side.
 *
 * <p>Faults of the network act on the bytes of the sockets, below TLS. So the member meets them
 * with its ordinary time-outs, and a connection has no additional handler until its first fault.
 */
@NullMarked
package io.jarnetes.etcd.server.probe;

import org.jspecify.annotations.NullMarked;
