/**
 * Finds out why a cluster doesn't work. {@link Diagnosis} asks the components, and returns {@link
 * Finding}s.
 *
 * <p>Invariants: nothing here changes the cluster or its files; writes are only tried as dry runs.
 * A file that is missing, or a server that doesn't answer, is a finding and not an error.
 *
 * <p>Threads: questions are asked side by side on virtual threads, and each has a time limit.
 */
@NullMarked
package io.jarnetes.launcher.status;

import org.jspecify.annotations.NullMarked;
