package io.jarnetes.etcd.client.grpc;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.dial.ChannelDialer;
import io.jarnetes.net.dial.ProxyVariables;
import io.jarnetes.net.dial.UnixDialer;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Opens the connections of one client, and closes them all at its end. */
final class Dialer {
    /** How long a member may take to accept us and send its settings, like in Go's gRPC. */
    private static final int TIMEOUT_SECONDS = 20;

    private final EventLoop loop;
    private final DialOptions options;
    private final Runnable onRoom;
    private final ChannelGroup channels;

    /** For the last parameter, see {@link MemberConnection}. */
    Dialer(EventLoop loop, DialOptions options, Runnable onRoom) {
        this.loop = loop;
        this.options = options;
        this.onRoom = onRoom;
        this.channels = new DefaultChannelGroup(loop, true);
    }

    Future<MemberConnection> dial(Address member) {
        Promise<MemberConnection> result = loop.newPromise();
        loop.execute(() -> connect(member, result));
        return result;
    }

    private void connect(Address member, Promise<MemberConnection> result) {
        Promise<MemberConnection> greeted = loop.newPromise();
        CompletableFuture<Channel> connected =
                open(member, channel -> setUp(channel, member, greeted));
        connected.whenComplete((channel, failure) -> {
            // If the loop has ended, nobody waits, and Netty would log that it can't call
            // listeners.
            if (failure != null && loop.inEventLoop()) {
                greeted.tryFailure(failure);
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
            connected.cancel(false);
            connected.thenAccept(Channel::close);
            if (Tls.retryAfter(options.tls(), done.cause())) {
                connect(member, result);
            } else {
                result.setFailure(done.cause());
            }
        });
    }

    private CompletableFuture<Channel> open(Address member, Consumer<Channel> setUp) {
        Path socket = member.socket();
        if (socket != null) {
            return UnixDialer.dial(loop, socket, setUp);
        }
        // Go's gRPC takes HTTPS_PROXY even without TLS.
        URI proxy = ProxyVariables.ofThisProcess().proxy(true, member.host(), member.port());
        return new ChannelDialer(loop, Duration.ofSeconds(TIMEOUT_SECONDS))
                .dial(proxy, member.host(), member.port(), setUp);
    }

    private void setUp(Channel channel, Address member, Promise<MemberConnection> greeted) {
        channels.add(channel);
        if (!channel.isOpen()) {
            throw new IllegalStateException("the client is closed");
        }
        if (member.secure()) {
            SslContext context = Objects.requireNonNull(options.tls());
            channel.pipeline()
                    .addLast(context.newHandler(channel.alloc(), member.host(), member.port()));
        }
        channel.pipeline().addLast(new MemberConnection(channel, member, options, greeted, onRoom));
    }

    /** Closes all connections; those that are still being dialled close when they connect. */
    Future<?> close() {
        return channels.close();
    }
}
