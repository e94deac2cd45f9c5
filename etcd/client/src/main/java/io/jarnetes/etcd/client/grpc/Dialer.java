package io.jarnetes.etcd.client.grpc;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.tls.Tls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens the connections of one client, and closes them all at its end. */
final class Dialer {
    /** How long one address may take to accept us and send its settings, like in Go's gRPC. */
    private static final int TIMEOUT_SECONDS = 20;

    private final EventLoop loop;
    private final @Nullable SslContext tls;
    private final Duration keepAlive;
    private final Runnable onRoom;
    private final ChannelGroup channels;

    /** For the last two parameters, see {@link Connection}. */
    Dialer(EventLoop loop, @Nullable SslContext tls, Duration keepAlive, Runnable onRoom) {
        this.loop = loop;
        this.tls = tls;
        this.keepAlive = keepAlive;
        this.onRoom = onRoom;
        this.channels = new DefaultChannelGroup(loop, true);
    }

    /** The future fails with the reason of the last address that was tried. */
    Future<Connection> dial(Address member) {
        Promise<Connection> result = loop.newPromise();
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(member.host());
        if (literal == null) {
            // A lookup can block for seconds, while the loop has the other members' calls to carry.
            Thread.ofPlatform().daemon().name("etcd-lookup").start(() -> lookUp(member, result));
        } else {
            loop.execute(() -> connect(member, List.of(literal), result));
        }
        return result;
    }

    private void lookUp(Address member, Promise<Connection> result) {
        Runnable next;
        try {
            List<InetAddress> addresses = List.of(InetAddress.getAllByName(member.host()));
            next = () -> connect(member, addresses, result);
        } catch (UnknownHostException | RuntimeException e) {
            next = () -> result.tryFailure(e);
        }
        try {
            loop.execute(next);
        } catch (RejectedExecutionException e) {
            // The loop has ended during the lookup, so nobody waits for the result. Failing it
            // would only make Netty log that it can't call the listeners.
            return;
        }
    }

    private void connect(Address member, List<InetAddress> addresses, Promise<Connection> result) {
        Promise<Connection> greeted = loop.newPromise();
        ChannelFuture connected =
                new Bootstrap()
                        .group(loop)
                        .channel(NettyTransport.clientChannel(loop))
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        .handler(initializer(member, greeted))
                        .connect(addresses.getFirst(), member.port());
        connected.addListener(done -> {
            if (!done.isSuccess()) {
                greeted.tryFailure(done.cause());
            }
        });
        Future<?> timer =
                loop.schedule(
                        () ->
                                greeted.tryFailure(
                                        new IOException(
                                                "no answer within " + TIMEOUT_SECONDS + " s")),
                        TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
        greeted.addListener(done -> {
            timer.cancel(false);
            if (done.isSuccess()) {
                result.setSuccess(greeted.getNow());
                return;
            }
            boolean reached = connected.isSuccess();
            if (connected.channel().isRegistered()) {
                connected.channel().close();
            }
            if (reached && Tls.retryAfter(tls, done.cause())) {
                connect(member, addresses, result);
            } else if (!reached && addresses.size() > 1) {
                connect(member, addresses.subList(1, addresses.size()), result);
            } else {
                result.setFailure(done.cause());
            }
        });
    }

    private ChannelInitializer<Channel> initializer(Address member, Promise<Connection> greeted) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channels.add(channel);
                if (member.secure()) {
                    SslContext context = Objects.requireNonNull(tls);
                    channel.pipeline()
                            .addLast(
                                    context.newHandler(
                                            channel.alloc(), member.host(), member.port()));
                }
                channel.pipeline()
                        .addLast(new Connection(channel, member, keepAlive, greeted, onRoom));
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                greeted.tryFailure(cause);
                ctx.close();
            }
        };
    }

    /** Closes all connections, including those that are still being opened. */
    Future<?> close() {
        return channels.close();
    }
}
