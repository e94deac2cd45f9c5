/**
 * Reads and follows all keys of a cluster or a snapshot file. {@link
 * io.jarnetes.etcd.access.reader.StoreReader} is the face of both.
 *
 * <p>Keys are strings with a char for each byte, so they sort as in etcd. {@code ClusterReader} is
 * for a program that keeps running while members fail, so it compares them all the time. Its reads
 * are serializable: they need no quorum and cause no messages of raft, but may be stale. Those of
 * {@code KeyReader} never are.
 */
@NullMarked
package io.jarnetes.etcd.access.reader;

import org.jspecify.annotations.NullMarked;
