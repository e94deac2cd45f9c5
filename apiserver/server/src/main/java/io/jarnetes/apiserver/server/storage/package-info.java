/**
 * Objects in etcd: keys, encoding, encryption, transactions, lists, watches.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>an object's resourceVersion is the etcd revision of its last write;
 *   <li>{@link EtcdKv} is the only way to etcd, and only its gRPC implementation imports the
 *       client.
 * </ul>
 *
 * Threads: calls block; one virtual thread passes the changes in etcd to all caches. Events have no
 * cache.
 */
@NullMarked
package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import org.jspecify.annotations.NullMarked;
