package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Handles the requests of one connection, one after the other. */
public final class HttpChannel extends SimpleChannelInboundHandler<HttpObject> {
    /** Go's limit for the request line and headers, including tokens. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private static final int MAX_CHUNK_BYTES = 64 << 10;

    /** How many requests a client may send before it has read the responses. */
    private static final int MAX_WAITING = 16;

    private final HttpSite api;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private @Nullable Request arriving;
    private boolean answering;
    private @Nullable Exchange exchange;

    private record Request(HttpRequestHead parsed, @Nullable Exchange exchange) {}

    private HttpChannel(HttpSite api) {
        this.api = api;
    }

    /** The handlers that serve HTTP/1.1, in the order of a pipeline. */
    public static List<ChannelHandler> handlers(HttpSite api) {
        return List.of(
                new HttpServerCodec(MAX_HEADER_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES),
                new HttpServerKeepAliveHandler(),
                new HttpServerExpectContinueHandler(),
                new HttpChannel(api));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
        if (part.decoderResult().isFailure()) {
            refuse(ctx, part.decoderResult().cause());
            return;
        }
        if (part instanceof HttpRequest head) {
            HttpRequestHead parsed = HttpRequestHead.of(head, ctx.pipeline());
            arriving = new Request(parsed, api.open(parsed));
        }
        Request request = arriving;
        if (part instanceof HttpContent content && request != null) {
            if (request.exchange() != null) {
                request.exchange().body(content.content());
            }
            if (part instanceof LastHttpContent) {
                arriving = null;
                arrived(ctx, request);
            }
        }
    }

    /** Answers invalid HTTP with Go's error texts. */
    private static void refuse(ChannelHandlerContext ctx, Throwable cause) {
        boolean tooLong =
                cause instanceof TooLongHttpHeaderException
                        || cause instanceof TooLongHttpLineException;
        String text = tooLong ? "431 Request Header Fields Too Large" : "400 Bad Request";
        HttpAnswer answer = HttpAnswer.text(tooLong ? 431 : 400, text);
        FullHttpResponse response = response(answer, false);
        response.headers().set(HttpHeaderNames.CONNECTION, "close");
        ctx.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    private void arrived(ChannelHandlerContext ctx, Request request) {
        if (!answering) {
            answer(ctx, request);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(request);
        } else {
            ctx.close();
        }
    }

    private void answer(ChannelHandlerContext ctx, Request request) {
        answering = true;
        HttpRequestHead parsed = request.parsed();
        Map<String, String> headers = api.headers(parsed);
        HttpAnswer refusal = api.refusal(parsed);
        Gateway sockets = refusal == null ? api.socket(parsed) : null;
        if (sockets != null) {
            refusal = SocketChannel.open(ctx, parsed, headers, sockets);
            if (refusal == null) {
                ctx.pipeline().remove(this);
                return;
            }
        }
        if (refusal != null) {
            write(ctx, refusal.with(headers), parsed);
        } else if (request.exchange() != null) {
            exchange = request.exchange();
            exchange.answer(new ChannelReply(ctx, parsed, headers, this));
        } else {
            api.handle(parsed)
                    .whenComplete((answer, failure) ->
                            ctx.executor()
                                    .execute(() ->
                                            write(
                                                    ctx,
                                                    (failure == null ? answer : failed(failure))
                                                            .with(headers),
                                                    parsed)));
        }
    }

    private static HttpAnswer failed(Throwable failure) {
        return HttpAnswer.text(500, failure.getMessage() + "\n");
    }

    /** Writes a complete response; called on the event loop. */
    void write(ChannelHandlerContext ctx, HttpAnswer answer, HttpRequestHead parsed) {
        ctx.writeAndFlush(response(answer, parsed.method().equals("HEAD")))
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        answered(ctx);
    }

    private static FullHttpResponse response(HttpAnswer answer, boolean head) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(answer.status()),
                        head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer.body()));
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, answer.body().length);
        if (!answer.contentType().isEmpty()) {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, answer.contentType());
        }
        answer.headers().forEach((name, value) -> response.headers().set(name, value));
        return response;
    }

    /** The response is written, so the next request can be handled; called on the event loop. */
    void answered(ChannelHandlerContext ctx) {
        answering = false;
        exchange = null;
        Request next = waiting.poll();
        if (next != null) {
            answer(ctx, next);
        }
    }

    /** The client has read some lines; called on the event loop. */
    void ready() {
        if (exchange != null) {
            exchange.ready();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        waiting.clear();
        if (exchange != null) {
            exchange.gone();
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close();
    }
}
