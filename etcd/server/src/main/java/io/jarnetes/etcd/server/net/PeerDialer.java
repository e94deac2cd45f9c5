package io.jarnetes.etcd.server.net;

import io.jarnetes.base.Load;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.ChannelDialer;
import io.jarnetes.net.dial.ProxyVariables;
import io.jarnetes.net.dial.UnixDialer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects to peers. Names are resolved anew for each connection and never on an event loop: in
 * containers a peer's name may not exist yet, and a slow resolver must not stop heartbeats.
 */
public final class PeerDialer {
    /** The time-out for making a connection, and for silence on a stream. */
    public static final int READ_TIMEOUT_MILLIS = 5000;

    /** The same as upstream's. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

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
     * Connects, with TLS for {@code https} and {@code unixs}, and adds an HTTP/1.1 client codec and
     * the handler to the connection.
     *
     * @param url a {@link Sockets#base}, with any path
     * @return the channel when it is ready for a request; fails with the reason if there is none
     */
    public CompletableFuture<Channel> dial(URI url, ChannelHandler handler) {
        CompletableFuture<Channel> result = new CompletableFuture<>();
        try {
            SslContext context = Sockets.isSecure(url) ? tls.get() : null;
            if (Sockets.isSecure(url) && context == null) {
                throw new IllegalArgumentException("no TLS is configured for " + url);
            }
            connect(
                            url,
                            channel -> {
                                loops.connected().accept(channel);
                                build(channel, context, url, handler);
                                connected(channel, context, result);
                            })
                    .whenComplete((channel, failure) -> {
                        if (failure != null) {
                            result.completeExceptionally(failure);
                        }
                    });
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
        return result;
    }

    private CompletableFuture<Channel> connect(URI url, Consumer<Channel> setUp) {
        EventLoop loop = nextLoop();
        if (!Sockets.isUnix(url)) {
            return new ChannelDialer(loop, Duration.ofMillis(READ_TIMEOUT_MILLIS), loops.blocking())
                    .dial(
                            ProxyVariables.ofThisProcess().proxy(url),
                            Urls.host(url),
                            Urls.portOrDefault(url),
                            setUp);
        }
        CompletableFuture<Channel> open = new CompletableFuture<>();
        // As with TCP, only a connected channel is set up, before it reads anything.
        CompletableFuture<Channel> ready =
                open.thenApply(channel -> {
                    setUp.accept(channel);
                    return channel;
                });
        Path file;
        try {
            file = Urls.socketFile(url.getAuthority());
        } catch (InvalidPathException e) {
            // Windows allows no colon in a name. Such a peer is only unreachable.
            return CompletableFuture.failedFuture(e);
        }
        loop.execute(() ->
                UnixDialer.dial(loop, file, channel -> {})
                        .whenComplete((channel, failure) -> {
                            if (failure == null) {
                                open.complete(channel);
                            } else {
                                ready.completeExceptionally(failure);
                            }
                        }));
        return ready;
    }

    /** The name that the peer's certificate must have. A file's path names no host. */
    private static String serverName(URI url) {
        return Sockets.isUnix(url) && url.getAuthority().contains("/")
                ? "localhost"
                : Urls.host(url);
    }

    private static void build(
            Channel channel, @Nullable SslContext context, URI url, ChannelHandler handler) {
        if (context != null) {
            SslHandler ssl =
                    context.newHandler(channel.alloc(), serverName(url), Urls.portOrDefault(url));
            // A handshake that is given up and repeated only adds to an overload.
            ssl.setHandshakeTimeoutMillis(Load.stretch(HANDSHAKE_TIMEOUT).toMillis());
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
