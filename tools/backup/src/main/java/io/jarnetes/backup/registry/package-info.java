/** Lists, compares and exports the objects in etcd or a backup, for {@code jarnetes registry}. */
@NullMarked
package io.jarnetes.backup.registry;

import org.jspecify.annotations.NullMarked;
