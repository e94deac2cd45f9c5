package io.jarnetes.net.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A response of {@link WebServer}. */
final class ChannelResponse implements ResponseWriter {
    private final Channel channel;
    private final HttpVersion version;
    private final boolean bodyless;
    private final ChannelPromise sent;
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private boolean ended;

    /**
     * Must be called on the event loop.
     *
     * @param onSent runs on the event loop when the whole response has left
     */
    ChannelResponse(Channel channel, HttpRequest request, Runnable onSent) {
        this.channel = channel;
        this.version = request.protocolVersion();
        this.bodyless = request.method().equals(HttpMethod.HEAD);
        ChannelFutureListener onClose = _ -> gone.complete(null);
        channel.closeFuture().addListener(onClose);
        sent =
                channel.newPromise()
                        .addListener(_ -> {
                            channel.closeFuture().removeListener(onClose);
                            onSent.run();
                        });
    }

    @Override
    public void start(int status, List<Map.Entry<String, String>> headers) {
        DefaultHttpResponse head =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        headers.forEach(each -> head.headers().add(each.getKey(), each.getValue()));
        if (!head.headers().contains("Date")) {
            head.headers().set("Date", Date.from(Instant.now()));
        }
        if (version.equals(HttpVersion.HTTP_1_0)) {
            HttpUtil.setKeepAlive(head, false);
        } else if (!HttpUtil.isContentLengthSet(head) && !bodyless) {
            HttpUtil.setTransferEncodingChunked(head, true);
        }
        channel.write(head);
    }

    @Override
    public void write(byte[] bytes) {
        if (bodyless && !closed()) {
            return;
        }
        ChannelFuture written =
                channel.write(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)));
        if (!channel.isWritable()) {
            flush();
            ResponseClosedException.unlessSent(written);
        }
    }

    @Override
    public void tunnel(List<Map.Entry<String, String>> headers, InputStream in, OutputStream out)
            throws IOException {
        Tunnel.run(channel, headers, in, out);
    }

    @Override
    public void flush() {
        if (!closed()) {
            channel.flush();
        }
    }

    @Override
    public void end() {
        if (!ended && !closed()) {
            ended = true;
            channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT, sent);
        }
    }

    @Override
    public boolean closed() {
        return !channel.isActive();
    }

    @Override
    public void onClose(Runnable action) {
        gone.thenRun(action);
    }

    void closeUnlessEnded() {
        if (!ended && !closed()) {
            channel.close();
        }
    }
}
