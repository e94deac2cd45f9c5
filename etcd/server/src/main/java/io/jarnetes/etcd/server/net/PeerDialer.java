package io.jarnetes.etcd.server.net;

import io.jarnetes.base.Load;
import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.tls.Tls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects to peers. Names are resolved anew for each connection and never on an event loop: in
 * containers a peer's name may not exist yet, and a slow resolver must not stop heartbeats.
 */
public final class PeerDialer {
    /** The time-out for making a connection, and for silence on a stream. */
    public static final int READ_TIMEOUT_MILLIS = 5000;

    private static final int HTTPS_PORT = 443;
    private static final int HTTP_PORT = 80;

    private final PeerLoops loops;
    private final Supplier<@Nullable SslContext> tls;

    public PeerDialer(PeerLoops loops, Supplier<@Nullable SslContext> tls) {
        this.loops = loops;
        this.tls = tls;
    }

    /** An event loop for timers and connections. */
    public EventLoop nextLoop() {
        return loops.group().next();
    }

    /**
     * Connects, with TLS for {@code https}, and adds an HTTP/1.1 client codec and the handler to
     * the connection.
     *
     * @return the channel when it is ready for a request; fails with the reason if there is none
     */
    public CompletableFuture<Channel> dial(URI url, ChannelHandler handler) {
        CompletableFuture<Channel> result = new CompletableFuture<>();
        try {
            InetSocketAddress literal = literal(url);
            if (literal != null) {
                connect(url, literal, handler, result);
            } else {
                loops.blocking().execute(() -> resolve(url, handler, result));
            }
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
        return result;
    }

    private static int port(URI url) {
        int port = Urls.port(url);
        if (port >= 0) {
            return port;
        }
        return isTls(url) ? HTTPS_PORT : HTTP_PORT;
    }

    private static boolean isTls(URI url) {
        return "https".equals(url.getScheme());
    }

    private static @Nullable InetSocketAddress literal(URI url) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(Urls.host(url));
        return address == null ? null : new InetSocketAddress(address, port(url));
    }

    private void resolve(URI url, ChannelHandler handler, CompletableFuture<Channel> result) {
        try {
            connect(
                    url,
                    new InetSocketAddress(InetAddress.getByName(Urls.host(url)), port(url)),
                    handler,
                    result);
        } catch (UnknownHostException e) {
            result.completeExceptionally(
                    new IOException("dial tcp: lookup " + Urls.host(url) + ": no such host", e));
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }

    private void connect(
            URI url,
            InetSocketAddress address,
            ChannelHandler handler,
            CompletableFuture<Channel> result) {
        SslContext context = isTls(url) ? tls.get() : null;
        if (isTls(url) && context == null) {
            throw new IllegalArgumentException("no TLS is configured for " + url);
        }
        // From another thread, the loop could end between any two steps, and Netty would log that
        // instead of calling the listeners.
        EventLoop loop = nextLoop();
        loop.execute(() -> {
            try {
                connectOnLoop(loop, url, address, context, handler, result);
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
    }

    private static void connectOnLoop(
            EventLoop loop,
            URI url,
            InetSocketAddress address,
            @Nullable SslContext context,
            ChannelHandler handler,
            CompletableFuture<Channel> result) {
        if (loop.isShuttingDown()) {
            // The loop may have closed its connections already, and would leave a new one open.
            throw new RejectedExecutionException("the member has stopped");
        }
        Bootstrap bootstrap =
                new Bootstrap()
                        .group(loop)
                        .channel(NettyTransport.clientChannel(loop))
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, READ_TIMEOUT_MILLIS)
                        .handler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        build(channel, context, url, handler);
                                    }
                                });
        bootstrap
                .connect(address)
                .addListener((ChannelFuture done) -> {
                    if (done.isSuccess()) {
                        connected(done.channel(), context, result);
                    } else {
                        result.completeExceptionally(done.cause());
                    }
                });
    }

    private static void build(
            Channel channel, @Nullable SslContext context, URI url, ChannelHandler handler) {
        if (context != null) {
            SslHandler ssl = context.newHandler(channel.alloc(), Urls.host(url), port(url));
            // A handshake that is given up and repeated only adds to an overload.
            ssl.setHandshakeTimeoutMillis(
                    Load.stretch(Duration.ofMillis(READ_TIMEOUT_MILLIS)).toMillis());
            channel.pipeline().addLast(ssl);
        }
        channel.pipeline().addLast(new HttpClientCodec(), handler);
    }

    private static void connected(
            Channel channel, @Nullable SslContext context, CompletableFuture<Channel> result) {
        SslHandler ssl = channel.pipeline().get(SslHandler.class);
        if (ssl == null) {
            result.complete(channel);
            return;
        }
        ssl.handshakeFuture()
                .addListener(done -> {
                    if (done.isSuccess()) {
                        result.complete(channel);
                    } else {
                        channel.close();
                        // The peer will soon be tried again anyway. This only lets the next attempt
                        // use another TLS engine if that may help.
                        Tls.retryAfter(context, done.cause());
                        result.completeExceptionally(done.cause());
                    }
                });
    }
}
