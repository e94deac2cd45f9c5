package io.jarnetes.tests.support;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;

/**
 * A handshake on loopback, as the server saw it.
 *
 * @param client the name in the client's certificate
 * @param serverEngine the class of the engine that served it
 */
public record Handshake(String client, Class<? extends SSLEngine> serverEngine) {

    public static Handshake between(
            Function<ByteBufAllocator, ChannelHandler> server, SslContext client, String host)
            throws Exception {
        CompletableFuture<Handshake> seen = new CompletableFuture<>();
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            Channel listener =
                    new ServerBootstrap()
                            .group(group)
                            .channel(NioServerSocketChannel.class)
                            .childHandler(
                                    initializer(channel ->
                                            channel.pipeline()
                                                    .addLast(
                                                            server.apply(channel.alloc()),
                                                            new Witness(seen))))
                            .bind("127.0.0.1", 0)
                            .sync()
                            .channel();
            Channel dialled =
                    new Bootstrap()
                            .group(group)
                            .channel(NioSocketChannel.class)
                            .handler(
                                    initializer(channel ->
                                            channel.pipeline()
                                                    .addLast(
                                                            client.newHandler(
                                                                    channel.alloc(), host, 443),
                                                            new Closing())))
                            .connect(listener.localAddress())
                            .sync()
                            .channel();
            dialled.pipeline().get(SslHandler.class).handshakeFuture().get(10, TimeUnit.SECONDS);
            return seen.get(10, TimeUnit.SECONDS);
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /** The handshake's future reports failures; Netty would log those that no handler takes. */
    private static class Closing extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private static final class Witness extends Closing {
        private final CompletableFuture<Handshake> seen;

        Witness(CompletableFuture<Handshake> seen) {
            this.seen = seen;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event)
                throws Exception {
            if (event instanceof SslHandshakeCompletionEvent done) {
                if (done.isSuccess()) {
                    SSLEngine engine = context.pipeline().get(SslHandler.class).engine();
                    seen.complete(
                            new Handshake(
                                    engine.getSession().getPeerPrincipal().getName(),
                                    engine.getClass()));
                } else {
                    seen.completeExceptionally(done.cause());
                }
            }
            super.userEventTriggered(context, event);
        }
    }

    private static ChannelInitializer<Channel> initializer(Consumer<Channel> action) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                action.accept(channel);
            }
        };
    }
}
