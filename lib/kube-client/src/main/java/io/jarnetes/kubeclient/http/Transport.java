package io.jarnetes.kubeclient.http;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.ChannelDialer;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests to one server. A connection is made when a request needs one, then kept, and replaced
 * when it is lost. A request on a lost connection fails and isn't sent again. After the credentials
 * have changed, the next request gets a new connection, and the old one closes after its last
 * request.
 */
public final class Transport implements AutoCloseable {

    private final String host;
    private final int port;
    private final String authority;
    private final String base;
    private final String serverName;
    private final @Nullable URI proxy;
    private final Supplier<@Nullable SslContext> tls;
    private final ClientLoop shared;
    private final EventLoop loop;
    private final ChannelDialer dialer;

    // Used only on the event loop:
    private final List<PooledConnection> connections = new ArrayList<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private @Nullable CompletableFuture<Channel> dialling;

    /** Connected, but not ready for requests yet. */
    private @Nullable Channel dialled;

    private @Nullable SslContext newest;
    private boolean closed;

    /** A request that no connection has taken yet. */
    private record Waiting(
            ClientRequest request, ClientExchange exchange, CompletableFuture<?> future) {}

    /**
     * @param server {@code https://host:port} or the same with http, followed by the common prefix
     *     of all paths, if any
     * @param tls null for http; must offer {@code h2} and {@code http/1.1} by ALPN
     */
    public Transport(String server, @Nullable SslContext tls, Duration connectLimit) {
        this(
                new KubeConfig(server, null, null, null, null, false),
                connectLimit,
                () -> tls,
                new ClientLoop());
    }

    /**
     * @param tls called for each request; if it returns another context than before, the
     *     credentials have changed
     */
    public Transport(
            KubeConfig config,
            Duration connectLimit,
            Supplier<@Nullable SslContext> tls,
            ClientLoop shared) {
        URI url = URI.create(config.server().replaceFirst("(?<![:/])/+$", ""));
        this.serverName = config.serverName();
        this.proxy = config.proxy(url);
        this.host = Urls.host(url);
        this.port = Urls.portOrDefault(url);
        this.authority = Urls.authority(url);
        this.base = url.getRawPath() == null ? "" : url.getRawPath();
        this.tls = Urls.isHttps(url) ? tls : () -> null;
        this.shared = shared;
        this.loop = shared.acquire();
        this.dialer = new ChannelDialer(loop, connectLimit);
    }

    /** The writes of all clients that share its network thread. */
    public WriteLoad writes() {
        return shared.writes();
    }

    /** Limits the streamed lists of all clients that share its network thread. */
    public Semaphore listTurns() {
        return shared.listTurns();
    }

    /** The server's host and port, as its URL has them. */
    public String authority() {
        return authority;
    }

    /** Sends a request and returns the whole response. Cancelling the future ends the request. */
    public CompletableFuture<ClientResponse> send(ClientRequest request) {
        CompletableFuture<ClientResponse> future = new CompletableFuture<>();
        enqueue(
                new Waiting(
                        request, new ClientExchange.Whole(future, shared.responseBytes()), future));
        return future;
    }

    /**
     * Sends a request and returns the headers, with the body as it arrives. Cancelling the future
     * ends the request.
     */
    public CompletableFuture<HttpStream> stream(ClientRequest request) {
        CompletableFuture<HttpStream> future = new CompletableFuture<>();
        enqueue(new Waiting(request, new ClientExchange.Streamed(future), future));
        return future;
    }

    private void enqueue(Waiting request) {
        try {
            if (authority.isEmpty()) {
                throw new IOException("http: no Host in request URL");
            }
            ClientRequest sent = request.request;
            HeaderRules.checkRequest(sent.method(), authority, sent.path(), sent.headers());
            loop.execute(() -> {
                waiting.add(request);
                followCredentials();
                proceed();
            });
        } catch (IOException e) {
            request.exchange.fail(e);
        } catch (RejectedExecutionException e) {
            request.exchange.fail(new IOException("the client is closed"));
        }
    }

    private void followCredentials() {
        SslContext now = tls.get();
        if (now != newest) {
            newest = now;
            List.copyOf(connections).forEach(PooledConnection::retire);
        }
    }

    /**
     * Gives waiting requests to connections with room, and opens another connection if there is
     * none.
     */
    private void proceed() {
        while (!waiting.isEmpty()) {
            if (closed) {
                waiting.remove().exchange.fail(new IOException("the client is closed"));
                continue;
            }
            PooledConnection connection = withRoom();
            if (connection == null) {
                connect();
                return;
            }
            start(connection, waiting.remove());
        }
    }

    private @Nullable PooledConnection withRoom() {
        for (PooledConnection connection : connections) {
            if (connection.hasRoom()) {
                return connection;
            }
        }
        return null;
    }

    private void start(PooledConnection connection, Waiting next) {
        if (next.future.isDone()) {
            return;
        }
        ClientRequest request = next.request;
        ClientRequest whole =
                new ClientRequest(
                        request.method(), base + request.path(), request.headers(), request.body());
        connection.start(
                whole.message(authority),
                next.exchange,
                channel ->
                        next.future.whenComplete((response, failure) -> {
                            if (next.future.isCancelled()) {
                                PooledConnection.close(channel);
                            }
                        }),
                () -> {
                    if (!connection.hasRoom() && connection.idle()) {
                        connection.channel().close();
                    }
                    proceed();
                });
    }

    private void connect() {
        if (dialling != null || dialled != null || closed) {
            return;
        }
        dialling = dialer.dial(proxy, host, port, this::initialize);
        dialling.whenComplete((channel, failure) -> {
            if (failure != null) {
                dialling = null;
                refuse(failure);
            }
        });
    }

    private void refuse(Channel channel, Throwable why) {
        if (dialled == channel) {
            refuse(why);
        }
    }

    /** All waiting requests were waiting for the connection that has failed. */
    private void refuse(Throwable why) {
        dialled = null;
        IOException cause = PooledConnection.failure(why);
        List<Waiting> refused = List.copyOf(waiting);
        waiting.clear();
        refused.forEach(request -> request.exchange.fail(cause));
    }

    private void initialize(Channel channel) {
        dialling = null;
        dialled = channel;
        channel.pipeline().addLast(new Lost());
        SslContext context = newest;
        if (context == null) {
            http1(channel);
            return;
        }
        SslHandler handler = context.newHandler(channel.alloc(), serverName, port);
        // The requests learn of a failed handshake from its future.
        CloseOnError refused = new CloseOnError();
        channel.pipeline().addLast(handler, refused);
        handler.handshakeFuture()
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        if (dialled == channel && Tls.retryAfter(context, done.cause())) {
                            dialled = null;
                            connect();
                        }
                        refuse(channel, done.cause());
                        channel.close();
                        return;
                    }
                    channel.pipeline().remove(refused);
                    if (ApplicationProtocolNames.HTTP_2.equals(handler.applicationProtocol())) {
                        PooledConnection.Http2.begin(channel, this::connected);
                    } else {
                        http1(channel);
                    }
                });
    }

    private void http1(Channel channel) {
        connected(new PooledConnection.Http1(channel));
    }

    private void connected(PooledConnection connection) {
        dialled = null;
        connections.add(connection);
        if (closed) {
            connection.channel().close();
        }
        proceed();
    }

    /**
     * The first handler of each connection: notices when the connection ends, even before its first
     * request.
     */
    private final class Lost extends ChannelInboundHandlerAdapter {

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            Channel channel = context.channel();
            connections.removeIf(each -> each.channel() == channel);
            context.fireChannelInactive();
            refuse(channel, new IOException("the connection was closed before it was ready"));
            proceed();
        }
    }

    /** Ends all requests. */
    @Override
    public void close() {
        try {
            loop.execute(() -> {
                if (closed) {
                    return;
                }
                closed = true;
                // Fail the requests here: the event loop may end before the channels could do it.
                IOException cause = new IOException("the client is closed");
                List.copyOf(connections).forEach(each -> each.end(cause));
                proceed();
                if (dialling != null) {
                    dialling.cancel(false);
                }
                if (dialled != null) {
                    dialled.close();
                }
                shared.release();
            });
        } catch (RejectedExecutionException e) {
            // It was closed before.
            return;
        }
    }
}
