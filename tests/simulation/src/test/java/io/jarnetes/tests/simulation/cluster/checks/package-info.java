/**
 * Checks a simulated cluster after every step and counts what happened in it. {@link Invariants} is
 * the entry point.
 */
@NullMarked
package io.jarnetes.tests.simulation.cluster.checks;

import org.jspecify.annotations.NullMarked;
