package io.jarnetes.etcd.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.server.budget.ConnectionShare;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of one connection with HTTP/1. A request is answered only when the socket
 * has taken the previous response, and nothing is read while one waits for that.
 */
final class HttpChannel extends SimpleChannelInboundHandler<HttpObject> {
    private final HttpSite site;
    private final ConnectionShare memory;
    private final UndecodedInput input;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable Request arriving;
    private @Nullable Request current;

    /** The status for input that isn't HTTP. It is sent after the responses to earlier requests. */
    private @Nullable HttpResponseStatus invalid;

    private boolean inputEnded;

    private record Request(SiteExchange exchange, ChannelReply reply) {}

    HttpChannel(HttpSite site, ConnectionShare memory, UndecodedInput input) {
        super(HttpObject.class);
        this.site = site;
        this.memory = memory;
        this.input = input;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        ctx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
        input.decoded();
        if (invalid != null || memory.isClosed()) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            invalid =
                    part.decoderResult().cause() instanceof TooLongFrameException
                            ? HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE
                            : HttpResponseStatus.BAD_REQUEST;
            arriving = null;
        } else if (part instanceof HttpRequest head) {
            begin(ctx, head);
        }
        Request request = arriving;
        if (part instanceof HttpContent content && request != null) {
            request.exchange().body(content.content());
            if (part instanceof LastHttpContent) {
                arriving = null;
                waiting.add(request);
            }
        }
        advance(ctx);
    }

    private void begin(ChannelHandlerContext ctx, HttpRequest head) {
        HttpRequestHead parsed;
        try {
            parsed =
                    HttpRequestHead.of(
                            head.method().name(), head.uri(), head.headers(), ctx.pipeline());
        } catch (IllegalArgumentException e) {
            invalid = HttpResponseStatus.BAD_REQUEST;
            return;
        }
        input.decodedHead(parsed.bytes());
        // The decoder keeps all lines, also repeated ones, until the body has ended.
        Share share = memory.open(input.pendingBytes());
        arriving =
                new Request(
                        new SiteExchange(site, parsed, share),
                        new ChannelReply(ctx.channel(), head, share, this));
    }

    /** Does what is due after any event. */
    private void advance(ChannelHandlerContext ctx) {
        Request next = current == null ? waiting.poll() : null;
        ctx.channel().config().setAutoRead(waiting.isEmpty() && invalid == null);
        if (next != null) {
            current = next;
            answer(ctx, next);
        }
        Request open = current;
        if (open == null && invalid != null) {
            refuse(ctx, invalid);
        } else if (inputEnded
                && (open == null
                        || (open.exchange().endsWithInput() && !open.reply().isComplete()))) {
            ctx.channel().close();
        }
    }

    private void answer(ChannelHandlerContext ctx, Request request) {
        SiteExchange exchange = request.exchange();
        Gateway gateway = exchange.socket();
        if (gateway != null) {
            var socket = new SocketChannel(ctx.channel(), request.reply().share(), input);
            if (socket.open(exchange.request(), site.headers(exchange.request()), gateway)) {
                ctx.pipeline().remove(this);
                return;
            }
            exchange.refuse(HttpAnswer.text(400, "Bad Request\n"));
        }
        exchange.answer(request.reply());
    }

    /** Answers invalid HTTP with Go's error texts. */
    private static void refuse(ChannelHandlerContext ctx, HttpResponseStatus status) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        status,
                        Unpooled.copiedBuffer(status.toString(), UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
                .set(HttpHeaderNames.CONTENT_TYPE, HttpAnswer.TEXT)
                .set(HttpHeaderNames.CONNECTION, "close");
        ctx.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /** The socket has taken the whole response; called on the event loop. */
    void answered(boolean keepAlive) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        if (!keepAlive || current == null) {
            ctx.close();
            return;
        }
        current.reply().share().close();
        current = null;
        try {
            advance(ctx);
        } catch (RuntimeException e) {
            exceptionCaught(ctx, e);
        }
    }

    /** The client has read some lines; called on the event loop. */
    void ready() {
        if (current != null) {
            current.exchange().ready();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            advance(ctx);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        waiting.clear();
        if (current != null) {
            current.exchange().gone();
            current.reply().share().close();
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close();
    }
}
