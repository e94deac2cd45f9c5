package io.jarnetes.etcd.server.grpc;

import io.grpc.ServerServiceDefinition;
import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.budget.ConnectionShare;
import io.jarnetes.etcd.server.budget.MemoryBudget;
import io.jarnetes.etcd.server.exchange.HttpService;
import io.jarnetes.etcd.server.net.ClientDescriptors;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.probe.MemberProbe;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves gRPC, and other HTTP on the same addresses, plain or with TLS. */
public final class GrpcServer {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /** Estimates of the memory of an idle connection. */
    private static final int PLAIN_BYTES = 4 << 10;

    private static final int TLS_BYTES = 32 << 10;

    private final EventLoopGroup loops;
    private final ServerContext context;
    private final MemoryBudget budget;
    private final ClientDescriptors descriptors;
    private final MemberProbe probe;
    private final List<Channel> listeners = new ArrayList<>();

    /** Each future completes once the connection is closed and its calls are cancelled. */
    private final Map<Channel, Future<?>> connections = new ConcurrentHashMap<>();

    private volatile boolean closed;

    /**
     * @param http null to serve only gRPC
     */
    public GrpcServer(
            EtcdRuntime runtime,
            List<ServerServiceDefinition> services,
            GrpcLimits limits,
            Traffic traffic,
            @Nullable HttpService http,
            Log log) {
        this.loops = runtime.loops();
        this.context = new ServerContext(new Methods(services), limits, traffic, http, log);
        this.budget = runtime.memory();
        this.descriptors = runtime.descriptors();
        this.probe = runtime.probe();
    }

    /**
     * Listens on one more address.
     *
     * @param tls null for plain connections
     * @param reusePort whether other sockets may listen on the same port
     * @return the port; -1 for a Unix domain socket
     * @throws IOException if it can't listen on the address, or the server is closed
     */
    public synchronized int listen(SocketAddress address, @Nullable PortTls tls, boolean reusePort)
            throws IOException {
        if (closed) {
            throw new IOException("the server is closed");
        }
        ServerBootstrap bootstrap =
                NettyTransport.listener(loops, address, reusePort)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        accept(channel, tls);
                                    }
                                });
        if (address instanceof InetSocketAddress) {
            bootstrap.childOption(ChannelOption.SO_KEEPALIVE, true);
        }
        ChannelFuture bound = bootstrap.bind().awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        listeners.add(bound.channel());
        return bound.channel().localAddress() instanceof InetSocketAddress ip ? ip.getPort() : -1;
    }

    private void accept(Channel channel, @Nullable PortTls tls) {
        if (!descriptors.admit(channel)) {
            context.log()
                    .warn("rejected connection on client endpoint", "error", "too many open files");
            channel.close();
            return;
        }
        probe.clientConnected(channel);
        Promise<Channel> gone = channel.eventLoop().newPromise();
        connections.put(channel, gone);
        ConnectionShare memory = budget.connect(bytes -> evict(channel, bytes));
        memory.open(tls == null ? PLAIN_BYTES : TLS_BYTES);
        channel.pipeline()
                .addLast(
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void channelRead(ChannelHandlerContext ctx, Object bytes) {
                                if (memory.isClosed()) {
                                    // The connection is evicted, so nothing would count this.
                                    ReferenceCountUtil.release(bytes);
                                } else {
                                    ctx.fireChannelRead(bytes);
                                }
                            }

                            @Override
                            public void channelUnregistered(ChannelHandlerContext ctx) {
                                connections.remove(channel);
                                memory.close();
                                gone.trySuccess(channel);
                                ctx.fireChannelUnregistered();
                            }
                        });
        if (closed) {
            channel.close();
            return;
        }
        if (tls != null) {
            tls.addTo(channel.pipeline(), context.log());
        }
        channel.pipeline().addLast(new ProtocolSniffer(context, memory));
    }

    private void evict(Channel channel, long bytes) {
        channel.eventLoop()
                .execute(() -> {
                    context.log()
                            .warn(
                                    "closed a client's connection because the memory for clients is used up",
                                    "remote-addr",
                                    String.valueOf(channel.remoteAddress()),
                                    "held-bytes",
                                    bytes);
                    closeSocket(channel);
                });
    }

    /**
     * Stops listening, gives open calls some time to finish, and then closes the connections.
     *
     * <p>The remaining calls aren't reset, because clients treat that like a cancellation by their
     * own caller, so watches, lease keep-alives and observers would end for good. A closed
     * connection means UNAVAILABLE to them, so they continue on another member, or on this one
     * after a restart. Upstream's members close their connections too.
     */
    public synchronized void close(Duration grace) {
        closed = true;
        await(listeners.stream().map(Channel::close).toList(), CLOSE_TIMEOUT);
        listeners.clear();
        onEachConnection(GrpcServer::goAway);
        await(connections.values(), grace);
        onEachConnection(GrpcServer::closeSocket);
        await(connections.values(), CLOSE_TIMEOUT);
    }

    private void onEachConnection(Consumer<Channel> action) {
        for (Channel channel : connections.keySet()) {
            channel.eventLoop().execute(() -> action.accept(channel));
        }
    }

    private static void goAway(Channel channel) {
        GrpcConnection connection = channel.pipeline().get(GrpcConnection.class);
        if (connection != null) {
            connection.goAway();
        }
    }

    /** Closes a channel from its first handler, because TLS would wait until its alert is sent. */
    private static void closeSocket(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first == null) {
            channel.close();
        } else {
            first.close();
        }
    }

    private static void await(Collection<? extends Future<?>> futures, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (Future<?> future : futures) {
            future.awaitUninterruptibly(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }
}
