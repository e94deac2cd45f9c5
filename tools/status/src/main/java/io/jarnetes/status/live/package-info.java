/**
 * Gets the facts of a diagnosis from a running cluster. {@link LiveFacts} is the whole surface.
 *
 * <p>Invariants: nothing here changes the cluster or its files; writes are only tried as dry runs.
 * A file that is missing, or a server that doesn't answer, is a fact and not an error.
 */
@NullMarked
package io.jarnetes.status.live;

import org.jspecify.annotations.NullMarked;
