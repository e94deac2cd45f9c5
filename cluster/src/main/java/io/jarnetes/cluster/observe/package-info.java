/**
 * Asks a running cluster how it is. An {@link Observer} owns the connections; readiness, the health
 * of components and every tool get their answers from one.
 *
 * <p>Invariants: no question changes the cluster. A server that doesn't answer gives a value that
 * says so, and not an error.
 *
 * <p>Threads: questions are asked side by side on platform threads, and each has a time limit.
 */
@NullMarked
package io.jarnetes.cluster.observe;

import org.jspecify.annotations.NullMarked;
