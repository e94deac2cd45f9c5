package io.jarnetes.net.dial;

import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.Urls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks proxies for connections with Netty's handlers, by HTTP's CONNECT or by SOCKS 5. A proxy is a
 * URL, which may have a user and a password. It looks up the server's name itself.
 */
public final class Proxies {
    private static final int SOCKS_PORT = 1080;
    private static final int BUFFER_BYTES = 1024;

    private Proxies() {}

    public static boolean isSocks(URI proxy) {
        return Set.of("socks5", "socks5h").contains(proxy.getScheme());
    }

    /** The addresses at which a proxy listens; blocks while the system looks them up. */
    public static List<InetSocketAddress> lookUp(URI proxy) throws IOException {
        if (!isSocks(proxy) && !proxy.getScheme().equals("http")) {
            throw new IOException(
                    "a proxy's URL must begin with http or socks5, not " + proxy.getScheme());
        }
        int port = isSocks(proxy) && Urls.port(proxy) < 0 ? SOCKS_PORT : Urls.portOrDefault(proxy);
        return DialRules.lookUp(Urls.host(proxy), port);
    }

    /** Says in Go's words that the proxy can't be reached, or has refused. */
    public static IOException failure(Throwable cause) {
        // Netty marks the name that the proxy looks up, which would suggest a fault of DNS.
        String text = String.valueOf(cause.getMessage()).replace("/<unresolved>", "");
        return new IOException("proxyconnect tcp: " + text, cause);
    }

    /** The headers for a request that an HTTP proxy forwards without a tunnel. */
    public static List<Map.Entry<String, String>> headers(URI proxy) {
        List<String> login = Urls.login(proxy);
        return login.isEmpty()
                ? List.of()
                : List.of(
                        Map.entry(
                                "Proxy-Authorization",
                                HeaderRules.basic(login.getFirst(), login.getLast())));
    }

    static ProxyHandler handler(URI proxy, SocketAddress address) {
        List<String> login = Urls.login(proxy);
        if (login.isEmpty()) {
            return isSocks(proxy) ? new Socks5ProxyHandler(address) : new HttpProxyHandler(address);
        }
        return isSocks(proxy)
                ? new Socks5ProxyHandler(address, login.getFirst(), login.getLast())
                : new HttpProxyHandler(address, login.getFirst(), login.getLast());
    }

    /** Keeps a failure out of Netty's log; the handler's future has it too. */
    static final class Quiet extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {}
    }

    /**
     * Runs the handshake over a blocking socket to the proxy, until it ends or the socket is
     * closed. No byte of the server is lost, because in TLS and HTTP the client speaks first.
     */
    public static void pass(Socket socket, URI proxy, String host, int port) throws IOException {
        ProxyHandler handler = handler(proxy, socket.getRemoteSocketAddress());
        handler.setConnectTimeoutMillis(0);
        EmbeddedChannel channel = new EmbeddedChannel(new Quiet());
        try {
            // This only names the server, which must be known when the handler is added.
            handler.connect(
                    channel.pipeline().firstContext(),
                    InetSocketAddress.createUnresolved(host, port),
                    null,
                    channel.newPromise());
            channel.pipeline().addFirst(handler);
            while (!handler.connectFuture().isDone()) {
                exchange(channel, socket);
            }
            handler.connectFuture().sync();
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            channel.finishAndReleaseAll();
        }
    }

    private static void exchange(EmbeddedChannel channel, Socket socket) throws IOException {
        while (channel.readOutbound() instanceof ByteBuf bytes) {
            try {
                bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
            } finally {
                bytes.release();
            }
        }
        byte[] reply = new byte[BUFFER_BYTES];
        int count = socket.getInputStream().read(reply);
        if (count < 0) {
            channel.close();
        } else {
            channel.writeInbound(Unpooled.wrappedBuffer(reply, 0, count));
        }
    }
}
