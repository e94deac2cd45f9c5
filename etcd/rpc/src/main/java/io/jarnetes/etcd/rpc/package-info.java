/**
 * Joins the rules of {@code wire} to Netty's channels and to grpc-java's API, for etcd's server and
 * client. Netty parses frames and headers. The rest is here; docs/dev/libraries.md says why.
 *
 * <p>Threads: the package starts none. Each object belongs to the event loop of its connection,
 * unless its owner guards it.
 */
@NullMarked
package io.jarnetes.etcd.rpc;

import org.jspecify.annotations.NullMarked;
