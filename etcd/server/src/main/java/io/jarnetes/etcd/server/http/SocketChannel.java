package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.jarnetes.etcd.server.gateway.GatewaySocket;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.util.concurrent.EventExecutor;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A connection that became a WebSocket. Its messages contain a call's requests, and each line of
 * the response is sent as a message. Browsers can't send a header with the token here, so they send
 * it as the protocol {@code Bearer, TOKEN} or in a cookie.
 */
final class SocketChannel extends SimpleChannelInboundHandler<WebSocketFrame> implements Reply {
    private static final int MAX_UNWRITTEN_BYTES = 256 << 10;
    private static final String BEARER = "Bearer";

    private final Channel channel;
    private final AtomicInteger unwritten = new AtomicInteger();
    private @Nullable GatewaySocket socket;

    private SocketChannel(Channel channel) {
        super(WebSocketFrame.class);
        this.channel = channel;
    }

    static boolean isWanted(HttpRequestHead head) {
        return head.header("upgrade").equalsIgnoreCase("websocket");
    }

    /**
     * Replaces the connection's HTTP handler.
     *
     * @param headers the headers of every response
     * @return null if it was replaced; otherwise the response to a request that isn't valid here
     */
    static @Nullable HttpAnswer open(
            ChannelHandlerContext ctx,
            HttpRequestHead head,
            Map<String, String> headers,
            Gateway gateway) {
        int maxBytes = gateway.maxTextBytes();
        FullHttpRequest request = request(head);
        boolean bearer = head.header("sec-websocket-protocol").startsWith(BEARER);
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory(
                                head.path(), bearer ? BEARER : null, false, maxBytes)
                        .newHandshaker(request);
        if (handshaker == null || !head.method().equals("GET")) {
            request.release();
            return HttpAnswer.text(400, "Bad Request\n");
        }
        SocketChannel handler = new SocketChannel(ctx.channel());
        // Remove later handlers, which wait until gRPC begins and would hold back all messages.
        while (ctx.pipeline().last() != ctx.handler()) {
            ctx.pipeline().removeLast();
        }
        // These handlers are for HTTP requests, and there will be no more.
        ctx.pipeline().remove(HttpServerKeepAliveHandler.class);
        ctx.pipeline().remove(HttpServerExpectContinueHandler.class);
        ctx.pipeline().addLast(new WebSocketFrameAggregator(maxBytes), handler);
        HttpHeaders more = new DefaultHttpHeaders();
        headers.forEach(more::set);
        try {
            handshaker.handshake(ctx.channel(), request, more, ctx.newPromise());
        } catch (WebSocketHandshakeException e) {
            return HttpAnswer.text(400, "Bad Request\n");
        } finally {
            request.release();
        }
        handler.socket = gateway.socket(authorized(head), handler);
        return null;
    }

    private static FullHttpRequest request(HttpRequestHead head) {
        FullHttpRequest request =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1, HttpMethod.valueOf(head.method()), head.path());
        head.headers().forEach((name, value) -> request.headers().set(name, value));
        return request;
    }

    private static HttpRequestHead authorized(HttpRequestHead head) {
        Map<String, String> headers = new HashMap<>(head.headers());
        String protocol = head.header("sec-websocket-protocol");
        if (!protocol.isEmpty()) {
            int comma = protocol.indexOf("Bearer,");
            String token = comma < 0 ? "" : protocol.substring(comma + "Bearer,".length());
            headers.put("authorization", comma < 0 ? "" : "Bearer " + token.strip());
        }
        for (String cookie : head.header("cookie").split(";", -1)) {
            if (cookie.strip().startsWith("token=")) {
                headers.put(
                        "authorization", "Bearer " + cookie.strip().substring("token=".length()));
            }
        }
        return head.with("POST", headers);
    }

    // Messages from the client

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        switch (frame) {
            case CloseWebSocketFrame close -> close(close.retain());
            case PingWebSocketFrame ping ->
                    channel.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
            case PongWebSocketFrame pong -> {}
            default -> {
                if (socket != null) {
                    socket.message(ByteBufUtil.getBytes(frame.content()));
                    channel.config().setAutoRead(!socket.isBusy());
                }
            }
        }
    }

    private void close(WebSocketFrame frame) {
        channel.writeAndFlush(frame).addListener(done -> channel.close());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (socket != null) {
            socket.gone();
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    // Responses of the call

    @Override
    public EventExecutor loop() {
        return channel.eventLoop();
    }

    @Override
    public void taken() {
        channel.config().setAutoRead(true);
    }

    @Override
    public void whole(int status, Map<String, String> headers, byte[] json) {
        line(json);
        end();
    }

    @Override
    public void begin(int status, Map<String, String> headers) {}

    @Override
    public void line(byte[] json) {
        String text = new String(json, StandardCharsets.UTF_8).stripTrailing();
        unwritten.addAndGet(json.length);
        loop().execute(() ->
                channel.writeAndFlush(
                                new TextWebSocketFrame(
                                        Unpooled.copiedBuffer(text, StandardCharsets.UTF_8)))
                        .addListener(written -> written(json.length)));
    }

    private void written(int bytes) {
        int before = unwritten.getAndAdd(-bytes);
        if (before >= MAX_UNWRITTEN_BYTES && before - bytes < MAX_UNWRITTEN_BYTES) {
            if (socket != null) {
                socket.ready();
            }
        }
    }

    @Override
    public void end() {
        loop().execute(() -> close(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE)));
    }

    @Override
    public boolean isReady() {
        return unwritten.get() < MAX_UNWRITTEN_BYTES;
    }
}
