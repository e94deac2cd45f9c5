package io.jarnetes.etcd.server.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** Finds the socket classes that fit the event loops, and the addresses to listen on. */
public final class Sockets {
    private Sockets() {}

    private static boolean isEpoll(EventLoopGroup loops) {
        return loops instanceof IoEventLoopGroup group && group.isIoType(EpollIoHandler.class);
    }

    /** The kind of listening socket that fits the loops and the address. */
    public static Class<? extends ServerChannel> serverChannel(
            EventLoopGroup loops, SocketAddress address) {
        if (address instanceof DomainSocketAddress) {
            return EpollServerDomainSocketChannel.class;
        }
        return isEpoll(loops) ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** The kind of socket for dialling addresses that fits the loops. */
    public static Class<? extends Channel> clientChannel(EventLoopGroup loops) {
        return isEpoll(loops) ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Whether a URL names a socket in the file system. */
    public static boolean isUnix(URI url) {
        return String.valueOf(url.getScheme()).startsWith("unix");
    }

    /** Whether connections to a URL use TLS. */
    public static boolean isSecure(URI url) {
        return List.of("https", "unixs").contains(url.getScheme());
    }

    /**
     * The address for clients: an IP address, or a socket file. Replaces a file that a killed
     * member has left behind.
     *
     * @throws IOException if the file can't be replaced
     */
    public static SocketAddress clientAddress(URI url) throws IOException {
        if (!isUnix(url)) {
            return address(url);
        }
        Path path = path(url);
        if (Files.exists(path) && Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
            Files.delete(path);
        }
        return new DomainSocketAddress(path.toString());
    }

    /**
     * The file of a Unix domain socket. Like in upstream, {@code unix://a:1} is the file {@code
     * a:1} in the current directory.
     */
    public static Path path(URI url) {
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        return Path.of(authority + url.getPath());
    }

    /**
     * Creates the bootstrap of a listening socket.
     *
     * @param reusePort whether other sockets may listen on the same port
     */
    public static ServerBootstrap listener(boolean reusePort) {
        ServerBootstrap bootstrap = new ServerBootstrap();
        return reusePort ? bootstrap.option(UnixChannelOption.SO_REUSEPORT, true) : bootstrap;
    }

    public static PeerLoops peerLoops(EtcdRuntime runtime) {
        return isEpoll(runtime.loops())
                ? new PeerLoops(
                        runtime.loops(),
                        EpollSocketChannel.class,
                        EpollServerSocketChannel.class,
                        runtime.commits(),
                        runtime.local())
                : PeerLoops.nio(runtime.loops(), runtime.commits(), runtime.local());
    }

    /** The address of a listen URL. Like upstream, allows IP addresses and localhost. */
    public static InetSocketAddress address(URI url) {
        int given = Urls.port(url);
        int port = given >= 0 ? given : "https".equals(url.getScheme()) ? 443 : 80;
        return new InetSocketAddress(Urls.host(url), port);
    }
}
