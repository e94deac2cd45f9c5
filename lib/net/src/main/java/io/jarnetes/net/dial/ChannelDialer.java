package io.jarnetes.net.dial;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.net.Urls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
        return new Attempt(setUp, null).start(host, () -> DialRules.lookUp(host, port));
    }

    /**
     * Like {@link #dial(String, int, Consumer)}, through a tunnel of a proxy, which gets the time
     * limit once more for its answer.
     *
     * @param proxy null to dial directly
     */
    public CompletableFuture<Channel> dial(
            @Nullable URI proxy, String host, int port, Consumer<Channel> setUp) {
        return proxy == null
                ? dial(host, port, setUp)
                : new Attempt(setUp, new Tunnel(proxy, host, port))
                        .start(Urls.host(proxy), () -> Proxies.lookUp(proxy));
    }

    private record Tunnel(URI proxy, String host, int port) {}

    private interface LookUp {
        List<InetSocketAddress> addresses() throws IOException;
    }

    private final class Attempt {
        private final CompletableFuture<Channel> result = new CompletableFuture<>();
        private final List<IOException> failures = new ArrayList<>();
        private final Consumer<Channel> setUp;
        private final @Nullable Tunnel tunnel;

        Attempt(Consumer<Channel> setUp, @Nullable Tunnel tunnel) {
            this.setUp = setUp;
            this.tunnel = tunnel;
        }

        CompletableFuture<Channel> start(String host, LookUp lookUp) {
            Executor finder =
                    NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)
                            ? Runnable::run
                            : lookups;
            run(finder, () -> lookUp(lookUp));
            return result;
        }

        private void fail(Throwable cause) {
            result.completeExceptionally(tunnel == null ? cause : Proxies.failure(cause));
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

        private void lookUp(LookUp lookUp) {
            // From another thread, the loop could end between any two steps of connecting, and
            // Netty would log that instead of calling the listeners.
            try {
                List<InetSocketAddress> addresses = lookUp.addresses();
                run(loop, () -> connect(addresses, System.nanoTime() + limit.toNanos()));
            } catch (IOException e) {
                run(loop, () -> fail(e));
            }
        }

        private void connect(List<InetSocketAddress> addresses, long endNanos) {
            if (result.isDone() || loop.isShuttingDown()) {
                // The loop may have closed its connections already, and would leave a new one open.
                throw new RejectedExecutionException("the client has stopped");
            }
            int left = addresses.size() - failures.size();
            InetSocketAddress address = addresses.get(failures.size());
            Bootstrap bootstrap =
                    bootstrap(DialRules.shareMillis(endNanos - System.nanoTime(), left));
            ChannelFuture connecting =
                    tunnel == null
                            ? directly(bootstrap, address)
                            : through(bootstrap, address, tunnel);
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
                                : () -> fail(failures.getFirst()));
            });
        }

        private Bootstrap bootstrap(int timeoutMillis) {
            return new Bootstrap()
                    .group(loop)
                    .channel(NettyTransport.clientChannel(loop))
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.SO_KEEPALIVE, true)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis);
        }

        private ChannelFuture directly(Bootstrap bootstrap, InetSocketAddress address) {
            return bootstrap
                    .handler(
                            new ChannelInboundHandlerAdapter() {
                                @Override
                                public void channelActive(ChannelHandlerContext context) {
                                    run(Runnable::run, () -> handOver(context));
                                }
                            })
                    .connect(address);
        }

        private void handOver(ChannelHandlerContext context) {
            setUp.accept(context.channel());
            context.fireChannelActive();
            context.pipeline().remove(context.handler());
            result.complete(context.channel());
        }

        /** The future tells only whether the proxy has accepted at this address. */
        private ChannelFuture through(Bootstrap bootstrap, InetSocketAddress address, Tunnel to) {
            ProxyHandler handshake = Proxies.handler(to.proxy, address);
            handshake.setConnectTimeoutMillis(limit.toMillis());
            ChannelFuture connecting =
                    bootstrap
                            .disableResolver()
                            .handler(handshake)
                            .connect(InetSocketAddress.createUnresolved(to.host, to.port));
            ChannelPipeline pipeline = connecting.channel().pipeline();
            pipeline.addLast(new Proxies.Quiet());
            handshake
                    .connectFuture()
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            pipeline.remove(handshake);
                            run(Runnable::run, () -> handOver(pipeline.lastContext()));
                        } else if (connecting.isSuccess()) {
                            fail(done.cause());
                        }
                    });
            return connecting;
        }
    }
}
