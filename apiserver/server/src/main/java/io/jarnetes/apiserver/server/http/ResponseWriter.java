package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.http.memory.Outbox;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a response as plain HTTP messages, which the codec below turns into frames for HTTP/2.
 * Each message is held back until the next call, so that the last one is sent together with the
 * flush or the end. This wakes the event loop once instead of twice.
 */
final class ResponseWriter implements ServerExchange.AnswerWriter {

    private final ServerExchange exchange;
    private final Channel channel;
    private final Outbox outbox;
    private final Runnable whenSent;
    private byte @Nullable [] last;

    /** Whether the response has no body, whatever is written, as for HEAD. */
    private boolean bodyless;

    private volatile boolean closeAfter;

    ResponseWriter(ServerExchange exchange, Outbox outbox, Runnable whenSent) {
        this.outbox = outbox;
        this.whenSent = whenSent;
        this.exchange = exchange;
        this.channel = exchange.channel();
    }

    /**
     * Writes the status line and the headers.
     *
     * @param presets headers for those names that {@code headers} doesn't have
     */
    void begin(int code, Stream<Map.Entry<String, String>> headers, Map<String, String> presets) {
        HttpResponse response =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code));
        sorted(headers, presets).forEach((name, values) -> response.headers().set(name, values));
        response.headers().set("Date", HttpDate.now());
        bodyless = exchange.head().method().equals(HttpMethod.HEAD) || code == 204 || code == 304;
        frame(response);
        channel.write(response, channel.voidPromise());
    }

    /** All headers sorted by name, as Go writes them; the length comes after the others. */
    private static Map<String, List<String>> sorted(
            Stream<Map.Entry<String, String>> headers, Map<String, String> presets) {
        Map<String, List<String>> own = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.forEach(header ->
                own.computeIfAbsent(header.getKey(), name -> new ArrayList<>())
                        .add(header.getValue()));
        presets.forEach((name, value) -> own.putIfAbsent(name, List.of(value)));
        List<String> length = own.remove("Content-Length");
        Map<String, List<String>> all = new LinkedHashMap<>(own);
        if (length != null) {
            all.put("Content-Length", length);
        }
        return all;
    }

    private void frame(HttpResponse response) {
        if (channel instanceof Http2StreamChannel) {
            return;
        }
        boolean open = !bodyless && !response.headers().contains(HttpHeaderNames.CONTENT_LENGTH);
        boolean old = exchange.head().protocolVersion().equals(HttpVersion.HTTP_1_0);
        if (open && !old) {
            response.headers().set("Transfer-Encoding", HttpHeaderValues.CHUNKED);
        }
        closeAfter =
                (open && old)
                        || !HttpUtil.isKeepAlive(exchange.head())
                        || !exchange.body().allowsKeepAlive();
        if (closeAfter) {
            response.headers().set("Connection", HttpHeaderValues.CLOSE);
        } else if (old) {
            response.headers().set("Connection", HttpHeaderValues.KEEP_ALIVE);
        }
    }

    boolean endsConnection() {
        return closeAfter;
    }

    /** Parts of a long array are copied, so that an unread one doesn't keep the whole in memory. */
    @Override
    public void write(byte[] bytes) {
        int from = 0;
        do {
            byte[] before = last;
            last = null;
            if (before != null) {
                channel.write(content(before), outbox.promise(before.length));
            }
            outbox.awaitRoom(bytes);
            if (bodyless || bytes.length == 0) {
                return;
            }
            int size = Math.min(bytes.length - from, outbox.partBytes());
            last = size == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, from + size);
            from += size;
        } while (from < bytes.length);
    }

    @Override
    public void flush() {
        byte[] bytes = last;
        last = null;
        if (bytes == null) {
            channel.flush();
        } else {
            channel.writeAndFlush(content(bytes), outbox.promise(bytes.length));
        }
    }

    private static HttpContent content(byte[] bytes) {
        return new DefaultHttpContent(Unpooled.wrappedBuffer(bytes));
    }

    /** Sends a short body and ends, without blocking or throwing. */
    void endWith(byte[] body) {
        last = bodyless ? null : body;
        end();
    }

    @Override
    public void end() {
        byte[] bytes = last;
        last = null;
        channel.writeAndFlush(
                bytes == null
                        ? LastHttpContent.EMPTY_LAST_CONTENT
                        : new DefaultLastHttpContent(Unpooled.wrappedBuffer(bytes)),
                outbox.promise(bytes == null ? 0 : bytes.length).addListener(_ -> whenSent.run()));
    }
}
