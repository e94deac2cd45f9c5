/**
 * Requests to one server on Netty: {@link io.jarnetes.kubeclient.http.Transport}. It uses HTTP/2
 * over TLS, with as many streams on a connection as the server allows, or HTTP/1.1 where the server
 * has no HTTP/2.
 *
 * <p>Invariants: a request is sent at most once; a connection on which the server sent GOAWAY gets
 * no more streams; a body that nobody reads isn't fetched from the network.
 *
 * <p>Threads: one event loop for each transport, which never blocks. Responses are futures; bodies
 * of open-ended streams are {@link java.io.InputStream}s, each read by one thread.
 */
@NullMarked
package io.jarnetes.kubeclient.http;

import org.jspecify.annotations.NullMarked;
