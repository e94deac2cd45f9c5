package io.jarnetes.base;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannelOption;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;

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

    /** The class of outgoing connections to Unix domain sockets on these loops. */
    public static Class<? extends Channel> unixClientChannel(EventLoopGroup loops) {
        return isEpoll(loops) ? EpollDomainSocketChannel.class : NioDomainSocketChannel.class;
    }

    /** The address of a Unix domain socket. Each transport has its own class for that. */
    public static SocketAddress unixAddress(EventLoopGroup loops, Path file) {
        return isEpoll(loops)
                ? new DomainSocketAddress(file.toString())
                : UnixDomainSocketAddress.of(file);
    }

    /**
     * A bootstrap for a listening socket, which the caller completes and binds.
     *
     * @param address a TCP address, or one from {@link #unixAddress}
     * @param reusePort whether other sockets may listen on the same TCP port
     */
    public static ServerBootstrap listener(
            EventLoopGroup loops, SocketAddress address, boolean reusePort) {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops).localAddress(address);
        boolean epoll = isEpoll(loops);
        if (!(address instanceof InetSocketAddress)) {
            return bootstrap.channel(
                    epoll
                            ? EpollServerDomainSocketChannel.class
                            : NioServerDomainSocketChannel.class);
        }
        bootstrap.channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
        // A restart must not wait for the old process's connections to leave TIME_WAIT.
        bootstrap.option(ChannelOption.SO_REUSEADDR, true);
        if (reusePort) {
            bootstrap.option(
                    epoll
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
