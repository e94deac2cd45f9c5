/**
 * Finds out why a cluster doesn't work. {@link Diagnosis} is a function from {@link Facts} to
 * findings.
 *
 * <p>Invariants: nothing here uses files, the network, a clock, the environment or threads. So the
 * same facts always give the same findings, and tests replay them from transcripts.
 */
@NullMarked
package io.jarnetes.status;

import org.jspecify.annotations.NullMarked;
