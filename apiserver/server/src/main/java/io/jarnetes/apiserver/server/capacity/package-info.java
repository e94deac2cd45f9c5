/**
 * Keeps stored objects from overflowing the heap. {@code HeapGauge} finds out how full it is,
 * {@code Need} says which writes go on regardless, and {@link
 * io.jarnetes.apiserver.server.capacity.MemoryGuard} refuses the others. Its thread also runs
 * {@code HeapShrinker}.
 *
 * <p>Invariant: only a full collection makes the heap count as full, so garbage never does.
 *
 * <p>Threads: requests and the guard's own thread share the gauge. Renewals of Leases never wait
 * for its lock.
 */
@NullMarked
package io.jarnetes.apiserver.server.capacity;

import org.jspecify.annotations.NullMarked;
