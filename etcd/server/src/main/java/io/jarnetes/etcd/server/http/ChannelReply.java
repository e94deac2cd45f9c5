package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.EventExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A response that is written in parts. Services write from any thread, so every write goes through
 * the event loop's queue, which keeps their order.
 */
final class ChannelReply implements Reply {
    private static final int MAX_UNWRITTEN_BYTES = 256 << 10;

    private final ChannelHandlerContext ctx;
    private final HttpRequestHead request;
    private final Map<String, String> headers;
    private final HttpChannel channel;
    private final AtomicInteger unwritten = new AtomicInteger();

    /**
     * @param headers the headers of every response
     */
    ChannelReply(
            ChannelHandlerContext ctx,
            HttpRequestHead request,
            Map<String, String> headers,
            HttpChannel channel) {
        this.ctx = ctx;
        this.request = request;
        this.headers = headers;
        this.channel = channel;
    }

    @Override
    public EventExecutor loop() {
        return ctx.executor();
    }

    @Override
    public void whole(int status, Map<String, String> more, byte[] json) {
        HttpAnswer answer = new HttpAnswer(status, "", json, more).with(headers);
        loop().execute(() -> channel.write(ctx, answer, request));
    }

    @Override
    public void begin(int status, Map<String, String> more) {
        HttpResponse response =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        Map<String, String> all = new HashMap<>(headers);
        all.putAll(more);
        all.forEach((name, value) -> response.headers().set(name, value));
        response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        loop().execute(() -> ctx.writeAndFlush(response));
    }

    @Override
    public void line(byte[] json) {
        unwritten.addAndGet(json.length);
        loop().execute(() ->
                ctx.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(json)))
                        .addListener(written -> written(json.length)));
    }

    private void written(int bytes) {
        int before = unwritten.getAndAdd(-bytes);
        if (before >= MAX_UNWRITTEN_BYTES && before - bytes < MAX_UNWRITTEN_BYTES) {
            channel.ready();
        }
    }

    @Override
    public void end() {
        loop().execute(() -> {
            ctx.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            channel.answered(ctx);
        });
    }

    @Override
    public boolean isReady() {
        return unwritten.get() < MAX_UNWRITTEN_BYTES;
    }
}
