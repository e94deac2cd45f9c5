/**
 * The components of a running cluster: their command lines, supervision ({@link Components}), and
 * the switches that stop and start them.
 *
 * <p>Invariants: a component has at most one run at a time, and isn't restarted if it was asked to
 * stop. No fault outlasts the process.
 *
 * <p>Threads: one for each run of a component, and one for each pause before a restart.
 */
@NullMarked
package io.jarnetes.cluster.components;

import org.jspecify.annotations.NullMarked;
