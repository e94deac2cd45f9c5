/**
 * How members talk to each other: etcd's peer protocol over HTTP/1.1, plain or TLS. {@link
 * io.jarnetes.etcd.server.peer.Transport} is the interface that the driver uses (a simulation has
 * its own implementation); {@link io.jarnetes.etcd.server.peer.PeerTransport} is the real one, on
 * Netty.
 *
 * <p>Facts of the protocol: each pair of members holds four streams; the <em>receiver</em> dials
 * {@code GET /raft/stream/msgapp/ID} and {@code GET /raft/stream/message/ID}, and the response's
 * body never ends. While a stream is missing, its messages are posted to {@code /raft}. Snapshots
 * are posted to {@code /raft/snapshot}.
 *
 * <p>Invariants: {@code send} never blocks and never keeps more than a bounded number of messages;
 * lost messages are reported once, as an unreachable peer, and raft repeats them.
 *
 * <p>Threads: sockets use the caller's event loops. Resolving names, and writing and sending
 * snapshots, use the caller's executor. {@link io.jarnetes.etcd.server.peer.PeerRaft} is called on
 * event loops and must not block.
 */
@NullMarked
package io.jarnetes.etcd.server.peer;

import org.jspecify.annotations.NullMarked;
