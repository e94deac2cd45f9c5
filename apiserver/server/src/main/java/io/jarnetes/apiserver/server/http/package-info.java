/**
 * HTTP/1.1, HTTP/2 and WebSocket over TLS on Netty, and the steps that every request goes through
 * before a handler sees it. {@link io.jarnetes.apiserver.server.http.HttpServer} listens, {@link
 * io.jarnetes.apiserver.server.http.RequestFilters} authenticates, authorizes and dispatches.
 *
 * <p>Invariants: a handler sees a whole request body of at most 3 MiB, of which little is read
 * before the request is authorized; a response blocks its writer while the client reads slowly, so
 * that a slow watcher costs one virtual thread and a bounded buffer.
 *
 * <p>Threads: event loops read and write sockets and never block; each request has a virtual thread
 * of its own, except that health checks and requests for one Lease run on a few platform threads
 * ({@code RequestThreads}).
 */
@NullMarked
package io.jarnetes.apiserver.server.http;

import org.jspecify.annotations.NullMarked;
