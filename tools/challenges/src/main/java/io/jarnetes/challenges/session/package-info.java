/**
 * The client's side of a challenge: finds its directory, starts and stops its {@code up}, and
 * prints its texts. The set-up and the checks run in that other process.
 *
 * <p>It writes and deletes only in a directory that was empty or is a challenge's.
 */
@NullMarked
package io.jarnetes.challenges.session;

import org.jspecify.annotations.NullMarked;
