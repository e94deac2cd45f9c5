/**
 * Carries the client's calls to the members, over HTTP/2. {@link
 * io.jarnetes.etcd.client.grpc.Endpoints} is the main type. Nothing is retried here; a call ends
 * with a status, and says whether a member may have seen it. {@code Prober} finds the members that
 * can't answer, and ends the calls that wait for them. Why the transport isn't grpc-java's is
 * explained in {@code io.jarnetes.etcd.rpc}.
 *
 * <p>Threads: all state belongs to one event loop, where listeners are called too. Public methods
 * may be called on any thread. Host names are looked up on threads of their own.
 */
@NullMarked
package io.jarnetes.etcd.client.grpc;

import org.jspecify.annotations.NullMarked;
