/**
 * What a cluster needs for real workers, whoever starts them: flags, the objects with which they
 * join, DNS, and the approval of their certificates.
 *
 * <p>Invariants: a cluster has real workers or simulated nodes, never both; a serving certificate
 * is approved only for a name and an address that {@code up} was given or has assigned.
 *
 * <p>Threads: those of the component {@code worker-support}, with its informers and loops.
 */
@NullMarked
package io.jarnetes.launcher.workers;

import org.jspecify.annotations.NullMarked;
