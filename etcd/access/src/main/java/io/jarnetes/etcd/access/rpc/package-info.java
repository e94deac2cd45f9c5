/**
 * gRPC calls over blocking sockets: the rules are those of {@code etcd.rpc.wire}, and only reading
 * frames (RFC 9113) and headers (RFC 7541) is done here, because the others use Netty for that. It
 * takes a tenth of the start time of Netty and grpc-java.
 *
 * <p>{@link io.jarnetes.etcd.access.rpc.BlockingConnection} is the main type. Threads: one thread
 * reads a connection; any number of callers send and wait.
 */
@NullMarked
package io.jarnetes.etcd.access.rpc;

import org.jspecify.annotations.NullMarked;
