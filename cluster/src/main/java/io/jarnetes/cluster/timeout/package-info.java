/**
 * Time limits that also fit a slow or busy machine, and pauses that a stop cuts short. Each {@link
 * io.jarnetes.cluster.timeout.ProgressTimeout} belongs to the one thread that waits.
 */
@NullMarked
package io.jarnetes.cluster.timeout;

import org.jspecify.annotations.NullMarked;
