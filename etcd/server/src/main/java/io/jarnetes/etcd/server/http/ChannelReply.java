package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.Reply;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.EventExecutor;
import java.util.Map;

/** A response over HTTP/1.1 or HTTP/1.0. */
final class ChannelReply implements Reply {
    private final Channel channel;
    private final Share share;
    private final HttpChannel connection;
    private final CountedWrites writes;
    private final HttpVersion version;
    private final boolean withoutBody;
    private volatile boolean keepAlive;
    private volatile boolean complete;

    ChannelReply(Channel channel, HttpRequest request, Share share, HttpChannel connection) {
        this.channel = channel;
        this.share = share;
        this.connection = connection;
        this.writes = new CountedWrites(channel, share, connection::ready);
        this.version =
                request.protocolVersion().equals(HttpVersion.HTTP_1_0)
                        ? HttpVersion.HTTP_1_0
                        : HttpVersion.HTTP_1_1;
        this.withoutBody = request.method().equals(HttpMethod.HEAD);
        this.keepAlive = HttpUtil.isKeepAlive(request);
    }

    /** Whether the service has given the whole response. */
    boolean isComplete() {
        return complete;
    }

    @Override
    public EventExecutor loop() {
        return channel.eventLoop();
    }

    @Override
    public Share share() {
        return share;
    }

    @Override
    public void whole(int status, Map<String, String> headers, byte[] json) {
        HttpResponse response =
                new DefaultFullHttpResponse(
                        version,
                        HttpResponseStatus.valueOf(status),
                        withoutBody ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(json));
        HttpUtil.setContentLength(response, json.length);
        writeLast(with(headers, response), json.length);
    }

    @Override
    public void begin(int status, Map<String, String> headers) {
        HttpResponse response =
                new DefaultHttpResponse(version, HttpResponseStatus.valueOf(status));
        if (version.equals(HttpVersion.HTTP_1_0)) {
            // There are no chunks, so the body ends with the connection (RFC 9112, 6.1).
            keepAlive = false;
        } else {
            HttpUtil.setTransferEncodingChunked(response, true);
        }
        writes.write(with(headers, response), 0);
    }

    private HttpResponse with(Map<String, String> headers, HttpResponse response) {
        headers.forEach(response.headers()::set);
        HttpUtil.setKeepAlive(response, keepAlive);
        return response;
    }

    @Override
    public void line(byte[] json) {
        writes.write(new DefaultHttpContent(Unpooled.wrappedBuffer(json)), json.length);
    }

    @Override
    public void end() {
        writeLast(LastHttpContent.EMPTY_LAST_CONTENT, 0);
    }

    private void writeLast(HttpObject part, int length) {
        complete = true;
        writes.write(part, length)
                .addListener(done -> connection.answered(keepAlive && done.isSuccess()));
    }

    @Override
    public boolean isReady() {
        return writes.isReady();
    }
}
