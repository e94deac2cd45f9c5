package io.jarnetes.etcd.server.net;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The event loops and sockets that connections between members use. The caller owns them and closes
 * them.
 *
 * @param group event loops, which may be shared
 * @param clientChannel the socket class that fits the loops
 * @param serverChannel the listener class that fits the loops
 * @param blocking threads that may block, for resolving names and for databases
 * @param local null if all messages go over the connections
 */
public record PeerLoops(
        EventLoopGroup group,
        Class<? extends SocketChannel> clientChannel,
        Class<? extends ServerChannel> serverChannel,
        Executor blocking,
        @Nullable LocalStreams local) {

    /** Uses NIO's sockets. */
    public static PeerLoops nio(EventLoopGroup group, Executor blocking) {
        return nio(group, blocking, null);
    }

    /** Uses NIO's sockets, and a short cut between members of this process if one is given. */
    public static PeerLoops nio(
            EventLoopGroup group, Executor blocking, @Nullable LocalStreams local) {
        return new PeerLoops(
                group, NioSocketChannel.class, NioServerSocketChannel.class, blocking, local);
    }
}
