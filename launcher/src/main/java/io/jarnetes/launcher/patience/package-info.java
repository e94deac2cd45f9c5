/**
 * Time limits that also fit a slow or busy machine. Each {@link
 * io.jarnetes.launcher.patience.Patience} belongs to the one thread that waits.
 */
@NullMarked
package io.jarnetes.launcher.patience;

import org.jspecify.annotations.NullMarked;
