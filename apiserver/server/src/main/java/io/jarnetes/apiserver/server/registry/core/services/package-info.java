/**
 * Allocates what Services need from the cluster: addresses (IPAddress objects) and node ports (a
 * bitmap), and the rules of Services.
 *
 * <p>Invariants: an address or port in a stored Service is allocated; what a failed write has
 * allocated is released. {@code ServiceRepair} restores both after a crash or a change of the
 * ranges.
 *
 * <p>Threads: shared by all requests; every allocation is a conditional write in etcd, so several
 * apiservers agree.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.core.services;

import org.jspecify.annotations.NullMarked;
