/**
 * A thin client of etcd's gRPC services. {@link EtcdClient} is the entry point. Results are our own
 * records, most of them in {@code kv}, so that callers see neither gRPC stubs nor protobuf
 * messages.
 *
 * <p>Invariants: a read is retried on another endpoint when a member is unavailable, a write only
 * when it was never sent; a watch delivers every event after its start revision once and in order,
 * across reconnections, or reports that the revision was compacted.
 *
 * <p>Threads: calls and listeners run on one of the caller's event loops, so listeners must not
 * block. Any other thread may wait for futures, see {@link EtcdClient#await}.
 */
@NullMarked
package io.jarnetes.etcd.client;

import org.jspecify.annotations.NullMarked;
