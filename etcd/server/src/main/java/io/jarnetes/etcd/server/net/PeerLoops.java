package io.jarnetes.etcd.server.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The threads that connections between members use. The caller owns them and closes them.
 *
 * @param group event loops, which may be shared
 * @param blocking threads that may block, for resolving names and for databases
 * @param connected is given each new connection, dialled or accepted, before it has handlers
 */
public record PeerLoops(EventLoopGroup group, Executor blocking, Consumer<Channel> connected) {

    public PeerLoops(EventLoopGroup group, Executor blocking) {
        this(group, blocking, _ -> {});
    }
}
