/**
 * The rules of gRPC over HTTP/2, for etcd's server, its client and etcdctl: writing frames and
 * headers, cutting messages, statuses, time-outs, flow control, keep-alive and retries. Texts of
 * errors follow Go's gRPC.
 *
 * <p>The package uses only the JDK and the constants of {@code ErrorTexts}, because etcdctl is done
 * before Netty and grpc-java would have started. Threads: it starts none, and each object is
 * guarded by its connection.
 */
@NullMarked
package io.jarnetes.etcd.rpc.wire;

import org.jspecify.annotations.NullMarked;
