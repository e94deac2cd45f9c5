package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.http.memory.ServerMemory;
import io.jarnetes.base.Heap;
import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.server.ClientConnection;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.Mapping;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A listening socket and its connections. */
public final class HttpServer implements AutoCloseable {

    private static final int BACKLOG = 1024;
    private static final int LOW_WATER_BYTES = 64 * 1024;
    private static final int HIGH_WATER_BYTES = 256 * 1024;

    /**
     * The settings of the socket, from {@code kube-apiserver}'s flags.
     *
     * @param maxStreams how many requests one connection may have open over HTTP/2
     * @param sharedPort whether other processes may listen on the same port
     * @param byHost whether the certificate depends on the host that a client asks for
     * @param plainLoopback whether clients on loopback may use HTTP without TLS
     */
    public record Options(
            int maxStreams, boolean sharedPort, boolean byHost, boolean plainLoopback) {

        /** Upstream allows 250. This is more, because many informers share one connection. */
        public static final int MAX_STREAMS = 1_000;

        public static final Options DEFAULT = new Options(MAX_STREAMS, false, false, false);
    }

    private final Options options;
    private final Mapping<@Nullable String, SslContext> tls;
    private final Loops loops;
    private final RequestThreads executor;
    private final CompletableFuture<Application> application = new CompletableFuture<>();
    private final ChannelGroup connections =
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final InFlight inFlight = new InFlight();
    private final ServerMemory memory = ServerMemory.of(Heap.ofThisProcess());
    private @Nullable Channel listener;

    /**
     * @param tls the context for each new connection, by the host that the client asks for
     * @param executor runs the application, with one task for each request but the urgent ones
     *     ({@link RequestThreads})
     */
    public HttpServer(
            Options options,
            Mapping<@Nullable String, SslContext> tls,
            Loops loops,
            Executor executor) {
        this.options = options;
        this.tls = tls;
        this.loops = loops;
        this.executor = new RequestThreads(executor);
    }

    /**
     * Begins to listen. Requests wait until {@link #serve} is called.
     *
     * @throws IOException when the port is taken or may not be used
     */
    public void listen(InetSocketAddress address) throws IOException {
        ServerBootstrap bootstrap =
                NettyTransport.listener(loops.group(), address, options.sharedPort())
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(
                                ChannelOption.WRITE_BUFFER_WATER_MARK,
                                new WriteBufferWaterMark(LOW_WATER_BYTES, HIGH_WATER_BYTES))
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        accept(channel);
                                    }
                                });
        var bound = bootstrap.bind().awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        listener = bound.channel();
    }

    private void accept(Channel channel) {
        connections.add(channel);
        ClientConnection client = new ClientConnection(channel, memory.connections());
        Protocols.Server server =
                new Protocols.Server(
                        exchange -> application.join().serve(exchange),
                        executor,
                        inFlight,
                        memory,
                        options.maxStreams());
        Runnable secure = () -> Protocols.install(channel, client, tlsHandler(channel), server);
        if (options.plainLoopback() && PlainLoopback.allows(channel.remoteAddress())) {
            channel.pipeline()
                    .addLast(
                            new PlainLoopback(
                                    secure, () -> Protocols.installPlain(channel, client, server)));
        } else {
            secure.run();
        }
    }

    private ChannelHandler tlsHandler(Channel channel) {
        return options.byHost()
                ? new ByHost(tls)
                : Tls.serverHandler(tls.map(null), channel.alloc());
    }

    /** Serves all requests, including those that wait already. */
    public void serve(RequestFilters filters) {
        application.complete(filters);
    }

    void serve(Application answers) {
        application.complete(answers);
    }

    /** The address on which it listens, with the port that the system chose for port 0. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listener().localAddress();
    }

    private Channel listener() {
        if (listener == null) {
            throw new IllegalStateException("the server isn't listening yet");
        }
        return listener;
    }

    /**
     * Accepts no more connections, ends watches, waits for requests in flight, then closes all
     * connections.
     */
    public void close(Duration grace) {
        listener().close().awaitUninterruptibly();
        try {
            inFlight.drain(grace);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connections.close().awaitUninterruptibly();
        executor.close();
    }

    @Override
    public void close() {
        close(Duration.ZERO);
    }

    /** Chooses the certificate by the host that the client asks for. */
    private static final class ByHost extends SniHandler {

        ByHost(Mapping<? super @Nullable String, ? extends SslContext> contexts) {
            super(contexts);
        }

        @Override
        protected void replaceHandler(
                ChannelHandlerContext context, @Nullable String host, SslContext chosen) {
            context.pipeline().replace(this, "tls", Tls.serverHandler(chosen, context.alloc()));
        }
    }
}
