/**
 * Judges the goals of a challenge ({@link Goals}) by the answers of an observer.
 *
 * <p>A check holds, is false, or can't be judged. Only a false one makes its opposite hold. Checks
 * store nothing in the cluster, and never open a member's files.
 *
 * <p>Threads: any thread may evaluate. An evaluation closes its connections before it returns. Only
 * the set-up's thread changes a {@link Baseline}.
 */
@NullMarked
package io.jarnetes.challenges.goals;

import org.jspecify.annotations.NullMarked;
