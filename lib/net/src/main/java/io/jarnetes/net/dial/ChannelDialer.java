package io.jarnetes.net.dial;

import io.jarnetes.base.NettyTransport;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Opens connections on an event loop.
 *
 * @param limit for all addresses of a host together
 * @param lookups looks up names, which can block for seconds while the loop has heartbeats to carry
 */
public record ChannelDialer(EventLoop loop, Duration limit, Executor lookups) {
    /** Looks up each name on a platform thread of its own, which never waits for a carrier. */
    public ChannelDialer(EventLoop loop, Duration limit) {
        this(loop, limit, task -> Thread.ofPlatform().daemon().name("lookup").start(task));
    }

    /**
     * Connects to the first address of the host that accepts.
     *
     * @param setUp adds the handlers, on the loop, once an address has accepted; their first event
     *     is {@code channelActive}
     * @return completes on the loop, unless that has ended; fails with a {@link ConnectException}
     *     if no address accepts. Cancelling it ends the attempt.
     */
    public CompletableFuture<Channel> dial(String host, int port, Consumer<Channel> setUp) {
        Attempt attempt = new Attempt(setUp);
        Executor finder =
                NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)
                        ? Runnable::run
                        : lookups;
        attempt.run(finder, () -> attempt.lookUp(host, port));
        return attempt.result;
    }

    private final class Attempt {
        private final CompletableFuture<Channel> result = new CompletableFuture<>();
        private final List<IOException> failures = new ArrayList<>();
        private final Consumer<Channel> setUp;

        Attempt(Consumer<Channel> setUp) {
            this.setUp = setUp;
        }

        /** Whatever goes wrong with the step or its executor becomes the result. */
        void run(Executor executor, Runnable step) {
            try {
                executor.execute(() -> {
                    try {
                        step.run();
                    } catch (RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                });
            } catch (RejectedExecutionException e) {
                result.completeExceptionally(e);
            }
        }

        void lookUp(String host, int port) {
            // From another thread, the loop could end between any two steps of connecting, and
            // Netty would log that instead of calling the listeners.
            try {
                List<InetSocketAddress> addresses = DialRules.lookUp(host, port);
                run(loop, () -> connect(addresses, System.nanoTime() + limit.toNanos()));
            } catch (IOException e) {
                run(loop, () -> result.completeExceptionally(e));
            }
        }

        private void connect(List<InetSocketAddress> addresses, long endNanos) {
            if (result.isDone() || loop.isShuttingDown()) {
                // The loop may have closed its connections already, and would leave a new one open.
                throw new RejectedExecutionException("the client has stopped");
            }
            int left = addresses.size() - failures.size();
            InetSocketAddress address = addresses.get(failures.size());
            ChannelFuture connecting =
                    bootstrap(DialRules.shareMillis(endNanos - System.nanoTime(), left))
                            .connect(address);
            result.exceptionally(failure -> {
                Channel channel = connecting.channel();
                if (channel.isRegistered() && channel.isOpen()) {
                    channel.close();
                }
                return channel;
            });
            connecting.addListener(done -> {
                if (done.isSuccess()) {
                    return;
                }
                boolean late = done.cause() instanceof ConnectTimeoutException;
                failures.add(
                        DialRules.failure(
                                address, late ? new SocketTimeoutException() : done.cause()));
                run(
                        loop,
                        left > 1
                                ? () -> connect(addresses, endNanos)
                                : () -> result.completeExceptionally(failures.getFirst()));
            });
        }

        private Bootstrap bootstrap(int timeoutMillis) {
            return new Bootstrap()
                    .group(loop)
                    .channel(NettyTransport.clientChannel(loop))
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.SO_KEEPALIVE, true)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                    .handler(
                            new ChannelInboundHandlerAdapter() {
                                @Override
                                public void channelActive(ChannelHandlerContext context) {
                                    run(Runnable::run, () -> handOver(context));
                                }
                            });
        }

        private void handOver(ChannelHandlerContext context) {
            setUp.accept(context.channel());
            context.fireChannelActive();
            context.pipeline().remove(context.handler());
            result.complete(context.channel());
        }
    }
}
