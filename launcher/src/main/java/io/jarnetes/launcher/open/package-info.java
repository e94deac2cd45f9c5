/**
 * The parts of {@code jarnetes open}: the read-only API with its credentials, the keys that it
 * shows, and the user's command.
 */
@NullMarked
package io.jarnetes.launcher.open;

import org.jspecify.annotations.NullMarked;
