/**
 * Bounds on the memory that all requests together hold. {@link ServerMemory} divides the heap.
 *
 * <p>Memory is counted by estimates. Large work waits before it allocates. Data that has already
 * arrived can't wait, so its connection is closed instead.
 *
 * <p>Invariant: a small request with a small response never waits here, and takes no lock. Threads:
 * requests' threads wait; event loops only count.
 */
@NullMarked
package io.jarnetes.apiserver.server.http.memory;

import org.jspecify.annotations.NullMarked;
