package io.jarnetes.etcd.server.http;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.tls.Rejections;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A port that serves only HTTP: {@code --listen-metrics-urls} and {@code
 * --listen-client-http-urls}.
 */
public final class HttpListener implements AutoCloseable {
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * @param tls called for each connection; null for plain HTTP
     * @param reusePort whether other sockets may listen on the same port
     * @throws IOException if it can't listen on the address
     */
    public HttpListener(
            EventLoopGroup loops,
            SocketAddress address,
            @Nullable Supplier<SslContext> tls,
            HttpSite api,
            boolean reusePort,
            Log log)
            throws IOException {
        var bound =
                NettyTransport.listener(loops, address, reusePort)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        channels.add(channel);
                                        accept(channel, tls, api, log);
                                    }
                                })
                        .bind()
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "listen tcp " + address + ": " + bound.cause().getMessage(), bound.cause());
        }
        channels.add(bound.channel());
    }

    private static void accept(
            Channel channel, @Nullable Supplier<SslContext> tls, HttpSite api, Log log) {
        if (tls != null) {
            channel.pipeline()
                    .addLast(Tls.serverHandler(tls.get(), channel.alloc()), Rejections.client(log));
        }
        HttpChannel.handlers(api).forEach(channel.pipeline()::addLast);
    }

    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
    }
}
