/** Measures what fills etcd, for {@code jarnetes registry du} and the console's first screen. */
@NullMarked
package io.jarnetes.backup.usage;

import org.jspecify.annotations.NullMarked;
