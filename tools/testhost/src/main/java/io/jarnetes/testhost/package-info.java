/**
 * What a test can do to a temporary control plane: save and reset it, cause faults, and stand in
 * for an operator's Pod. The work runs on the caller's thread.
 */
@NullMarked
package io.jarnetes.testhost;

import org.jspecify.annotations.NullMarked;
