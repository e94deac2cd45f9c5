/**
 * The components of a running cluster: their command lines, supervision ({@link Components}),
 * health, injected faults ({@link MemberFaults}) and console.
 *
 * <p>Invariants: a component has at most one run at a time, and isn't restarted if it was asked to
 * stop. No fault outlasts the process. The console creates its views at the first authorized
 * request, and prints its token only on a terminal.
 *
 * <p>Threads: one for each run of a component, and one for each pause before a restart.
 */
@NullMarked
package io.jarnetes.cluster.components;

import org.jspecify.annotations.NullMarked;
