/**
 * Joins the rules of {@code wire} to Netty's channels and to grpc-java's API, for etcd's server and
 * client. Netty parses frames and headers. The rest is here, because grpc-java's transport runs so
 * much code for each call that a new process spends its first half minute compiling it.
 *
 * <p>Threads: the package starts none. Each object belongs to the event loop of its connection,
 * unless its owner guards it.
 */
@NullMarked
package io.jarnetes.etcd.rpc;

import org.jspecify.annotations.NullMarked;
