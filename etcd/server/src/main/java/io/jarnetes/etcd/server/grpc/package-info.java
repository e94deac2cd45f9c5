/**
 * Serves gRPC services over HTTP/2. {@link io.jarnetes.etcd.server.grpc.GrpcServer} is the main
 * type. The services are written against grpc-java's API. docs/dev/libraries.md says why the
 * transport isn't grpc-java's.
 *
 * <p>Threads: a connection and its calls belong to one event loop, where the services get all their
 * events. They may answer on any thread.
 */
@NullMarked
package io.jarnetes.etcd.server.grpc;

import org.jspecify.annotations.NullMarked;
