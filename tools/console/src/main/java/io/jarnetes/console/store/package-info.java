/**
 * What the console keeps of etcd: the names of all keys, and the latest writes. One watch feeds
 * them, however many tabs are open, and both have a bound.
 *
 * <p>Threads: {@code Follower}'s thread alone writes to the {@code Mirror}. Its lock guards the
 * keys and the journal, and is never held during a call to etcd.
 */
@NullMarked
package io.jarnetes.console.store;

import org.jspecify.annotations.NullMarked;
