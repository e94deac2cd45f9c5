/**
 * Reads the files of a challenge, which may come from a stranger.
 *
 * <p>Invariants: nothing outside the folder is read, and nothing is run; sizes are bounded; every
 * mistake is a {@code UserException} that begins with file and line; texts and messages have no
 * control characters.
 */
@NullMarked
package io.jarnetes.challenges.format;

import org.jspecify.annotations.NullMarked;
