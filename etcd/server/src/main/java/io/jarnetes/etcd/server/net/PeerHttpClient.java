package io.jarnetes.etcd.server.net;

import io.jarnetes.net.Urls;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.ClosedChannelException;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends small requests to a peer, such as {@code /members} and {@code /version}.
 *
 * <p>Members ask each other for their time and version every few seconds, and a TLS handshake costs
 * far more than such a request. So the connection of a request that can be repeated is kept for the
 * next one to the same URL. Other requests get a new one, because a kept one may turn out to be
 * closed.
 */
public final class PeerHttpClient {
    /** How many idle connections are kept for one URL. */
    public static final int MAX_KEPT_CONNECTIONS = 32;

    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    private final PeerDialer dialer;
    private final int keepMillis;
    private final Map<URI, Deque<PeerConnection>> kept = new ConcurrentHashMap<>();

    /**
     * @param tls the context for {@code https}, called for each connection
     */
    public PeerHttpClient(PeerLoops loops, Supplier<@Nullable SslContext> tls) {
        this(new PeerDialer(loops, tls));
    }

    public PeerHttpClient(PeerDialer dialer) {
        // Upstream closes a silent connection after the same time.
        this(dialer, PeerDialer.READ_TIMEOUT_MILLIS);
    }

    /**
     * @param keepMillis how long a connection waits for the next request
     */
    PeerHttpClient(PeerDialer dialer, int keepMillis) {
        this.dialer = dialer;
        this.keepMillis = keepMillis;
    }

    /** The response. */
    public record Response(int status, HttpHeaders headers, byte[] body) {
        /** The body as text. */
        public String text() {
            return new String(body, java.nio.charset.StandardCharsets.UTF_8);
        }
    }

    /**
     * Sends a request.
     *
     * @param url with path and query
     * @param headers to be sent besides Host and Content-Length
     * @return the response; fails with an {@link IOException} if there is none in time
     */
    public CompletableFuture<Response> request(
            String method, URI url, Map<String, String> headers, byte[] body, int timeoutMillis) {
        return request(
                method,
                url,
                h -> headers.forEach((name, value) -> h.set(name, value)),
                body,
                timeoutMillis);
    }

    public CompletableFuture<Response> request(
            String method, URI url, Consumer<HttpHeaders> headers, byte[] body, int timeoutMillis) {
        return send(
                new Request(
                        HttpMethod.valueOf(method),
                        url,
                        headers,
                        body,
                        timeoutMillis,
                        method.equals("GET")));
    }

    /** Posts a protobuf message that may arrive twice. */
    public CompletableFuture<Response> postRepeatable(
            URI url, Map<String, String> headers, byte[] body, int timeoutMillis) {
        Consumer<HttpHeaders> all =
                sent -> {
                    sent.set(HttpHeaderNames.CONTENT_TYPE, "application/protobuf");
                    headers.forEach(sent::set);
                };
        return send(new Request(HttpMethod.POST, url, all, body, timeoutMillis, true));
    }

    private Deque<PeerConnection> kept(URI url) {
        return kept.computeIfAbsent(url, u -> new LinkedBlockingDeque<>(MAX_KEPT_CONNECTIONS));
    }

    private CompletableFuture<Response> send(Request request) {
        PeerConnection idle = request.repeatable() ? kept(request.url).pollFirst() : null;
        if (idle == null) {
            return dialAndSend(request);
        }
        return idle.send(request)
                .exceptionallyCompose(failure ->
                        failure instanceof SocketTimeoutException
                                ? CompletableFuture.failedFuture(failure)
                                : dialAndSend(request));
    }

    private CompletableFuture<Response> dialAndSend(Request request) {
        CompletableFuture<Response> result = new CompletableFuture<>();
        PeerConnection connection = new PeerConnection(request.url);
        dialer.dial(request.url, connection)
                .whenComplete((channel, failure) -> {
                    if (failure != null) {
                        result.completeExceptionally(failure);
                    } else {
                        connection.begin(channel, request, result);
                    }
                });
        return result;
    }

    private record Request(
            HttpMethod method,
            URI url,
            Consumer<HttpHeaders> headers,
            byte[] body,
            int timeoutMillis,
            boolean repeatable) {

        FullHttpRequest message() {
            FullHttpRequest message =
                    new DefaultFullHttpRequest(
                            HttpVersion.HTTP_1_1,
                            method,
                            Urls.target(url),
                            Unpooled.wrappedBuffer(body));
            message.headers()
                    .set(HttpHeaderNames.HOST, url.getRawAuthority())
                    .set(HttpHeaderNames.CONTENT_LENGTH, body.length);
            HttpUtil.setKeepAlive(message, repeatable());
            headers.accept(message.headers());
            return message;
        }
    }

    /** Serves one request at a time. Its state belongs to the event loop of its channel. */
    private final class PeerConnection extends SimpleChannelInboundHandler<FullHttpResponse> {
        private final URI url;
        private @Nullable Channel channel;
        private @Nullable CompletableFuture<Response> awaited;
        private boolean reusable;
        private @Nullable Future<?> timer;

        PeerConnection(URI url) {
            this.url = url;
        }

        CompletableFuture<Response> send(Request request) {
            Channel open = Objects.requireNonNull(channel);
            CompletableFuture<Response> result = new CompletableFuture<>();
            try {
                open.eventLoop().execute(() -> begin(open, request, result));
            } catch (RejectedExecutionException e) {
                result.completeExceptionally(e);
            }
            return result;
        }

        void begin(Channel open, Request request, CompletableFuture<Response> result) {
            if (!open.isActive()) {
                result.completeExceptionally(new ClosedChannelException());
                return;
            }
            channel = open;
            awaited = result;
            reusable = request.repeatable();
            failAfter(open, request.timeoutMillis);
            open.writeAndFlush(request.message());
        }

        /** Ends the connection unless a response or the next request comes within this time. */
        private void failAfter(Channel open, int millis) {
            stopTimer();
            Runnable timeOut = () -> fail(open, new SocketTimeoutException("request timed out"));
            timer = open.eventLoop().schedule(timeOut, millis, TimeUnit.MILLISECONDS);
        }

        private void stopTimer() {
            if (timer != null) {
                timer.cancel(false);
            }
        }

        private void fail(Channel broken, Throwable why) {
            stopTimer();
            if (reusable) {
                kept(url).remove(this);
            }
            if (awaited != null) {
                awaited.completeExceptionally(why);
            }
            broken.close();
        }

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            ctx.pipeline()
                    .addBefore(ctx.name(), null, new HttpObjectAggregator(MAX_RESPONSE_BYTES));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, FullHttpResponse response) {
            CompletableFuture<Response> result = awaited;
            awaited = null;
            boolean keep = result != null && reusable && HttpUtil.isKeepAlive(response);
            if (keep && kept(url).offerFirst(this)) {
                failAfter(ctx.channel(), keepMillis);
            } else {
                ctx.close();
            }
            if (result != null) {
                byte[] body = ByteBufUtil.getBytes(response.content());
                result.complete(new Response(response.status().code(), response.headers(), body));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            fail(ctx.channel(), new ClosedChannelException());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            fail(ctx.channel(), cause);
        }
    }
}
