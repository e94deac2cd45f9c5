/** The read-only API of {@code jarnetes open}, with its credentials and the keys that it shows. */
@NullMarked
package io.jarnetes.backup.open;

import org.jspecify.annotations.NullMarked;
