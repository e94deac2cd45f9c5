/**
 * Proxies between clients and members: {@code etcd gateway} forwards connections, {@code etcd
 * grpc-proxy} forwards calls. {@link io.jarnetes.etcd.extras.proxy.ProxyProgram} is the main type.
 *
 * <p>Threads: the gateway uses a virtual thread for each direction of a connection; the gRPC proxy
 * uses event loops.
 */
@NullMarked
package io.jarnetes.etcd.extras.proxy;

import org.jspecify.annotations.NullMarked;
