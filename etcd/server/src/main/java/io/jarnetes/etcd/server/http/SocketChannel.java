package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.jarnetes.etcd.server.gateway.GatewaySocket;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.util.concurrent.EventExecutor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connection that became a WebSocket. Its messages contain a call's requests, and each line of
 * the response is sent as a message. Browsers can't send a header with the token here, so they send
 * it as the protocol {@code Bearer, TOKEN} or in a cookie.
 */
final class SocketChannel extends SimpleChannelInboundHandler<WebSocketFrame> implements Reply {

    private static final String BEARER = "Bearer";

    private final Channel channel;
    private final Share share;
    private final UndecodedInput input;
    private final CountedWrites writes;
    private @Nullable GatewaySocket socket;

    SocketChannel(Channel channel, Share share, UndecodedInput input) {
        super(WebSocketFrame.class);
        this.channel = channel;
        this.share = share;
        this.input = input;
        this.writes = new CountedWrites(channel, share, this::ready);
    }

    static boolean isWanted(HttpRequestHead head) {
        return head.header("upgrade").equalsIgnoreCase("websocket");
    }

    /**
     * Takes over the connection.
     *
     * @param headers the headers of every response
     * @return false if the request is no valid handshake; nothing has changed then
     */
    boolean open(HttpRequestHead head, Map<String, String> headers, Gateway gateway) {
        if (!isHandshake(head)) {
            return false;
        }
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        channel.pipeline().remove(HttpServerExpectContinueHandler.class);
        channel.pipeline().addLast(this);
        FullHttpRequest request =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1, HttpMethod.GET, "/", Unpooled.EMPTY_BUFFER);
        head.headers().forEach(request.headers()::set);
        HttpHeaders more = new DefaultHttpHeaders();
        headers.forEach(more::set);
        boolean bearer = head.header("sec-websocket-protocol").startsWith(BEARER);
        new WebSocketServerHandshaker13(
                        head.path(), bearer ? BEARER : null, false, gateway.maxTextBytes())
                .handshake(channel, request, more, channel.newPromise());
        socket = gateway.socket(authorized(head), this);
        return true;
    }

    private static boolean isHandshake(HttpRequestHead head) {
        return head.method().equals("GET")
                && head.header("sec-websocket-version").equals("13")
                && !head.header("sec-websocket-key").isEmpty()
                && Arrays.stream(head.header("connection").split(","))
                        .anyMatch(word -> word.trim().equalsIgnoreCase("upgrade"));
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
        input.decoded();
        byte[] bytes = ByteBufUtil.getBytes(frame.content());
        switch (frame) {
            case CloseWebSocketFrame _ ->
                    close(new CloseWebSocketFrame(true, 0, Unpooled.wrappedBuffer(bytes)));
            case PingWebSocketFrame _ ->
                    writes.write(
                            new PongWebSocketFrame(Unpooled.wrappedBuffer(bytes)), bytes.length);
            case PongWebSocketFrame _ -> {}
            default -> {
                if (socket != null) {
                    socket.message(bytes, frame.isFinalFragment());
                }
            }
        }
        readIfWanted();
    }

    /** A client that doesn't read, or is ahead of the service, stops being read. */
    private void readIfWanted() {
        channel.config().setAutoRead(writes.isReady() && (socket == null || !socket.isBusy()));
    }

    private void ready() {
        if (socket != null) {
            socket.ready();
        }
        readIfWanted();
    }

    private void close(WebSocketFrame frame) {
        writes.write(frame, 0).addListener(done -> channel.close());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (socket != null) {
            socket.gone();
        }
        share.close();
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
    public Share share() {
        return share;
    }

    @Override
    public void taken() {
        readIfWanted();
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
        int length = json[json.length - 1] == '\n' ? json.length - 1 : json.length;
        writes.write(new TextWebSocketFrame(Unpooled.wrappedBuffer(json, 0, length)), length);
    }

    @Override
    public void end() {
        close(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
    }

    @Override
    public boolean isReady() {
        return writes.isReady();
    }
}
