/**
 * The data directory: who holds it, and which ports and options belong to it. Apart from etcd's
 * members and the last error, its state is no longer trusted once its process has ended.
 */
@NullMarked
package io.jarnetes.cluster.directory;

import org.jspecify.annotations.NullMarked;
