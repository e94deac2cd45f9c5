package io.jarnetes.apiserver.server.http;

import io.jarnetes.net.server.ResponseClosedException;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects a request and passes it to the application. There is one handler for each HTTP/1.1
 * connection and each HTTP/2 stream. It runs on the event loop. Requests of one HTTP/1.1 connection
 * are served one after the other.
 */
final class ExchangeHandler extends ChannelInboundHandlerAdapter {

    /** Upstream's limit of a request body. */
    static final int MAX_BODY_BYTES = 3 * 1024 * 1024;

    /** How much of a larger body is read and thrown away before the connection is closed. */
    private static final int MAX_DRAINED_BYTES = 64 * 1024 * 1024;

    /**
     * How long a connection stays open after a refusal, and after the last bytes that the client
     * still sends.
     */
    private static final long LINGER_MILLIS = 500;

    private static final int MAX_LINGERS = 20;

    private final ConnectionInfo connection;
    private final Application application;
    private final RequestExecutor executor;
    private final InFlight inFlight;
    private final Queue<HttpObject> waiting = new ArrayDeque<>();

    private @Nullable HttpRequest head;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private int drained;
    private boolean hasRead;
    private @Nullable ServerExchange current;

    ExchangeHandler(
            ConnectionInfo connection,
            Application application,
            RequestExecutor executor,
            InFlight inFlight) {
        this.connection = connection;
        this.application = application;
        this.executor = executor;
        this.inFlight = inFlight;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        switch (message) {
            case HttpObject part when current != null -> waiting.add(part);
            case HttpObject part -> receive(context, part);
            case WebSocketFrame frame -> receiveFrame(context, frame);
            default -> ReferenceCountUtil.release(message);
        }
    }

    private void receive(ChannelHandlerContext context, HttpObject part) {
        try {
            if (part.decoderResult().isFailure()) {
                boolean tooLong =
                        part.decoderResult().cause() instanceof TooLongHttpHeaderException
                                || part.decoderResult().cause() instanceof TooLongHttpLineException;
                refuse(
                        context,
                        tooLong
                                ? HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE
                                : HttpResponseStatus.BAD_REQUEST);
                return;
            }
            if (part instanceof HttpRequest request) {
                head = request;
                body = new ByteArrayOutputStream(0);
                drained = 0;
                if (HttpUtil.is100ContinueExpected(request)) {
                    context.writeAndFlush(
                            new DefaultFullHttpResponse(
                                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
                }
            }
            if (part instanceof HttpContent content) {
                collect(context, content);
            }
            HttpRequest whole = head;
            if (part instanceof LastHttpContent && whole != null) {
                head = null;
                dispatch(context, whole);
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private void collect(ChannelHandlerContext context, HttpContent content) {
        int size = content.content().readableBytes();
        if (drained > 0 || body.size() + size > MAX_BODY_BYTES) {
            drained += Math.max(size, 1);
            if (drained > MAX_DRAINED_BYTES) {
                head = null;
                refuse(context, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE);
            }
            return;
        }
        byte[] bytes = new byte[size];
        content.content().readBytes(bytes);
        body.writeBytes(bytes);
    }

    /**
     * Refuses a request as Go's server does: the body is the status, and the connection is closed.
     * It stays open a little, so that a client that is still writing can read the response.
     */
    private void refuse(ChannelHandlerContext context, HttpResponseStatus status) {
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        status,
                        Unpooled.copiedBuffer(status.toString(), StandardCharsets.US_ASCII));
        response.headers()
                .set("Content-Type", "text/plain; charset=utf-8")
                .set("Connection", HttpHeaderValues.CLOSE)
                .set("Content-Length", response.content().readableBytes());
        context.writeAndFlush(response);
        linger(context, MAX_LINGERS);
    }

    private void linger(ChannelHandlerContext context, int times) {
        hasRead = false;
        Runnable look =
                () -> {
                    if (hasRead && times > 1) {
                        linger(context, times - 1);
                    } else {
                        context.close();
                    }
                };
        context.executor().schedule(look, LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        hasRead = true;
        context.fireChannelReadComplete();
    }

    private void dispatch(ChannelHandlerContext context, HttpRequest request) {
        byte[] bytes = body.toByteArray();
        body = new ByteArrayOutputStream(0);
        ServerExchange[] self = new ServerExchange[1];
        ServerExchange exchange =
                new ServerExchange(
                        context.channel(),
                        connection,
                        request,
                        bytes,
                        drained > 0,
                        () -> finished(context, self[0]));
        self[0] = exchange;
        current = exchange;
        inFlight.add(exchange);
        try {
            executor.execute(
                    request,
                    () -> {
                        try {
                            application.serve(exchange);
                        } catch (ResponseClosedException gone) {
                            exchange.abort();
                        } finally {
                            inFlight.remove(exchange);
                        }
                    });
        } catch (RejectedExecutionException e) {
            inFlight.remove(exchange);
            Channel whole = context.channel().parent();
            (whole == null ? context.channel() : whole).close();
        }
    }

    private void finished(ChannelHandlerContext context, ServerExchange exchange) {
        if (current != exchange) {
            return;
        }
        current = null;
        HttpObject next;
        while (current == null && (next = waiting.poll()) != null) {
            receive(context, next);
        }
    }

    private void receiveFrame(ChannelHandlerContext context, WebSocketFrame frame) {
        try {
            switch (frame) {
                case CloseWebSocketFrame close ->
                        context.writeAndFlush(close.retainedDuplicate())
                                .addListener(ChannelFutureListener.CLOSE);
                case PingWebSocketFrame ping ->
                        context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
                default -> {
                    // Data from the client of a watch is ignored.
                }
            }
        } finally {
            frame.release();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        ServerExchange exchange = current;
        if (exchange != null) {
            exchange.writabilityChanged();
        }
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
        ServerExchange exchange = current;
        if (exchange != null) {
            exchange.peerGone();
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // A reset or a broken TLS record: the client is gone, and no response can reach it.
        context.close();
    }
}
