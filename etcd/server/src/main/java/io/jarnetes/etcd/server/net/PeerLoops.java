package io.jarnetes.etcd.server.net;

import io.netty.channel.EventLoopGroup;
import java.util.concurrent.Executor;

/**
 * The threads that connections between members use. The caller owns them and closes them.
 *
 * @param group event loops, which may be shared
 * @param blocking threads that may block, for resolving names and for databases
 */
public record PeerLoops(EventLoopGroup group, Executor blocking) {}
