package io.jarnetes.base;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.UnixChannelOption;
import java.net.StandardSocketOptions;

/**
 * Chooses between Netty's epoll and NIO transports. A socket and its options work only on event
 * loops of the same transport.
 */
public final class NettyTransport {
    private NettyTransport() {}

    /** For new event loops: epoll where its native library loads, otherwise NIO. */
    public static IoHandlerFactory ioHandlers() {
        return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    /** The class of outgoing TCP connections on these loops. */
    public static Class<? extends SocketChannel> clientChannel(EventLoopGroup loops) {
        return isEpoll(loops) ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** The class of listening TCP sockets on these loops. */
    public static Class<? extends ServerSocketChannel> serverChannel(EventLoopGroup loops) {
        return isEpoll(loops) ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /**
     * A bootstrap for a listening socket on these loops. The caller sets the socket's class.
     *
     * @param reusePort whether other sockets may listen on the same port
     */
    public static ServerBootstrap listener(EventLoopGroup loops, boolean reusePort) {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops);
        if (reusePort) {
            bootstrap.option(
                    isEpoll(loops)
                            ? UnixChannelOption.SO_REUSEPORT
                            : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT),
                    true);
        }
        return bootstrap;
    }

    private static boolean isEpoll(EventLoopGroup loops) {
        return loops instanceof IoEventLoopGroup group && group.isIoType(EpollIoHandler.class);
    }
}
