package io.jarnetes.net.server;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves HTTP/1.1 on one address, plain or with TLS. Requests have bodies of up to 1 MiB. */
public final class WebServer implements AutoCloseable {
    /** For all connections together. */
    private static final int BUDGET_BYTES = 16 << 20;

    /** Enough for a token that lists many groups. */
    private static final int MAX_HEAD_BYTES = 256 << 10;

    private final EventLoopGroup loop;
    private final int port;
    private final ConnectionBudget budget = new ConnectionBudget(BUDGET_BYTES);

    /** Answers requests. */
    @FunctionalInterface
    public interface Handler {
        /**
         * May block. If it returns or throws without having ended the response, the connection is
         * closed, so that the client can't take a part for the whole.
         */
        void handle(WebRequest request, ResponseWriter response) throws IOException;
    }

    /**
     * Starts to listen.
     *
     * @param tls asked for each connection; returns null for plain HTTP
     * @param executor runs the handler
     * @param log gets the handler's failures
     * @throws IOException if the address can't be bound, such as {@code bind: permission denied}
     */
    public WebServer(
            InetSocketAddress address,
            Supplier<@Nullable SslContext> tls,
            Executor executor,
            Handler handler,
            Log log)
            throws IOException {
        loop =
                new MultiThreadIoEventLoopGroup(
                        1,
                        new DefaultThreadFactory("web-server", true),
                        NettyTransport.ioHandlers());
        ChannelInitializer<Channel> connections =
                new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel, tls.get(), executor, handler, log);
                    }
                };
        ChannelFuture bound =
                NettyTransport.listener(loop, address, false)
                        .childHandler(connections)
                        .bind()
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            // Netty puts the name of the system call before the system's words, and Windows after
            // them.
            String why =
                    bound.cause().toString().replaceFirst(": bind$", "").replaceFirst(".*: ", "");
            throw new IOException("bind: " + why.toLowerCase(Locale.ROOT), bound.cause());
        }
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    private void accept(
            Channel channel,
            @Nullable SslContext tls,
            Executor executor,
            Handler handler,
            Log log) {
        if (tls != null) {
            channel.pipeline().addLast(Tls.serverHandler(tls, channel.alloc()));
        }
        ClientConnection connection = new ClientConnection(channel, budget);
        RequestDecoder decoder = new RequestDecoder(connection, MAX_HEAD_BYTES);
        channel.pipeline()
                .addLast(
                        decoder,
                        new HttpResponseEncoder(),
                        new HttpServerKeepAliveHandler(),
                        new RequestReceiver(connection, decoder, executor, handler, log));
    }

    public int port() {
        return port;
    }

    /** Closes all connections. The port is free when this returns. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
