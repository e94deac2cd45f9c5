/**
 * The keys of a data directory: which certificates it needs, copies of its encryption
 * configuration, and the values in etcd that this configuration can't read.
 *
 * <p>Invariant: no key and no value is replaced or deleted without a copy, unless the new value
 * holds the same object. There are no threads.
 */
@NullMarked
package io.jarnetes.cluster.keys;

import org.jspecify.annotations.NullMarked;
