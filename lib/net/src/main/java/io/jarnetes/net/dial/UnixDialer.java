package io.jarnetes.net.dial;

import io.jarnetes.base.NettyTransport;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Opens connections to Unix domain sockets on an event loop. */
public final class UnixDialer {
    private UnixDialer() {}

    /** Like {@link ChannelDialer#dial}; to be called on the loop. */
    public static CompletableFuture<Channel> dial(
            EventLoop loop, Path socket, Consumer<Channel> setUp) {
        CompletableFuture<Channel> result = new CompletableFuture<>();
        ChannelFuture connecting =
                new Bootstrap()
                        .group(loop)
                        .channel(NettyTransport.unixClientChannel(loop))
                        .handler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        setUp.accept(channel);
                                    }
                                })
                        .connect(NettyTransport.unixAddress(loop, socket));
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                result.completeExceptionally(
                        DialRules.failure(UnixDomainSocketAddress.of(socket), done.cause()));
            } else if (!result.complete(connecting.channel())) {
                connecting.channel().close();
            }
        });
        return result;
    }
}
