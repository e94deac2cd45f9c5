/**
 * The components' command lines, and their supervision in this process. {@link
 * io.jarnetes.launcher.cluster.Components} holds all of them.
 *
 * <p>Invariants: a component has at most one run at a time; one that was asked to stop isn't
 * restarted.
 *
 * <p>Threads: one for each run, and one for each pause before a restart.
 */
@NullMarked
package io.jarnetes.launcher.cluster;

import org.jspecify.annotations.NullMarked;
