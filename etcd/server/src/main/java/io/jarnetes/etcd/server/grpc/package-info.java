/**
 * Serves gRPC services over HTTP/2. {@link io.jarnetes.etcd.server.grpc.GrpcServer} is the main
 * type. The services are written against grpc-java's API, and Netty parses frames and headers; the
 * calls, flow control and writing are here, because grpc-java's own server runs so much code for
 * each call that a new process spends its first half minute compiling it.
 *
 * <p>Threads: a connection and its calls belong to one event loop, where the services get all their
 * events. They may answer on any thread.
 */
@NullMarked
package io.jarnetes.etcd.server.grpc;

import org.jspecify.annotations.NullMarked;
