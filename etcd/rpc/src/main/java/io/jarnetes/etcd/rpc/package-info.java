/**
 * The parts of gRPC over HTTP/2 that etcd's server and client share: frames, headers, messages,
 * flow control, deadlines and keep-alive. Netty parses frames and headers. The rest is here,
 * because grpc-java's transport runs so much code for each call that a new process spends its first
 * half minute compiling it.
 *
 * <p>Threads: the package starts none. Each object belongs to the event loop of its connection,
 * unless its owner guards it.
 */
@NullMarked
package io.jarnetes.etcd.rpc;

import org.jspecify.annotations.NullMarked;
