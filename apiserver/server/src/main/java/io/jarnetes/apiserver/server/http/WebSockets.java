package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.authentication.WebSocketTokens;
import io.jarnetes.apiserver.server.http.memory.Outbox;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.server.ResponseClosedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Watches and logs over WebSocket (RFC 6455), as upstream serves them: every write is one message,
 * text for JSON and Base64, and otherwise binary.
 */
final class WebSockets {

    private static final int MAX_FRAME_BYTES = 65_536;

    private WebSockets() {}

    static boolean isUpgrade(HttpRequest request) {
        return request.headers()
                        .containsValue(HttpHeaderNames.CONNECTION, HttpHeaderNames.UPGRADE, true)
                && request.headers().containsValue(HttpHeaderNames.UPGRADE, "websocket", true);
    }

    /**
     * Switches the connection to WebSocket, and returns the writer of its messages.
     *
     * @param headers of the response; unless they choose a subprotocol, the first offered is taken
     * @throws ResponseClosedException if the handshake was refused
     */
    static ServerExchange.AnswerWriter accept(
            ServerExchange exchange,
            Outbox outbox,
            String contentType,
            List<Map.Entry<String, String>> headers) {
        Channel channel = exchange.channel();
        HttpRequest head = exchange.head();
        String problem = problem(head);
        if (problem != null) {
            channel.writeAndFlush(
                    new Malformed(HttpResponseStatus.BAD_REQUEST, problem).response());
            throw new ResponseClosedException(problem);
        }
        String chosen = HeaderRules.first(headers, WebSocketTokens.HEADER);
        List<String> offered =
                !chosen.isEmpty() ? List.of(chosen) : head.headers().getAll(WebSocketTokens.HEADER);
        head.headers().set(WebSocketTokens.HEADER, WebSocketTokens.protocols(offered));
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory(head.uri(), "*", true, MAX_FRAME_BYTES)
                        .newHandshaker(head);
        DefaultFullHttpRequest whole =
                new DefaultFullHttpRequest(
                        head.protocolVersion(),
                        head.method(),
                        head.uri(),
                        Unpooled.EMPTY_BUFFER,
                        head.headers(),
                        head.headers());
        ChannelPromise switched = channel.newPromise();
        // On the loop, which may be decoding what the client has sent meanwhile.
        channel.eventLoop()
                .execute(() -> {
                    exchange.connection().client().charge(MAX_FRAME_BYTES);
                    handshaker.handshake(channel, whole, null, switched);
                });
        ResponseClosedException.unlessSent(switched);
        return new Messages(
                channel,
                outbox,
                contentType.startsWith("application/json") || chosen.startsWith("base64."));
    }

    /** In the words of Go's x/net/websocket. */
    private static @Nullable String problem(HttpRequest head) {
        if (!head.method().equals(HttpMethod.GET)) {
            return "bad method";
        }
        if (!head.headers().contains(HttpHeaderNames.UPGRADE, "websocket", true)) {
            return "not websocket protocol";
        }
        if (head.headers().get(HttpHeaderNames.SEC_WEBSOCKET_KEY, "").isEmpty()) {
            return "mismatch challenge/response";
        }
        return head.headers().get(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "").equals("13")
                ? null
                : "missing or bad WebSocket Version";
    }

    /** Answers a client's frame, on the event loop. Data from the client of a watch is ignored. */
    static void receive(Channel channel, WebSocketFrame frame) {
        if (frame instanceof CloseWebSocketFrame close) {
            // A copy of the frame would repeat the client's reserved bits.
            channel.writeAndFlush(new CloseWebSocketFrame(true, 0, close.content().retain()));
            channel.close();
        } else if (frame instanceof PingWebSocketFrame && channel.isWritable()) {
            // Pongs for a client that doesn't read would pile up.
            channel.writeAndFlush(new PongWebSocketFrame(Unpooled.copiedBuffer(frame.content())));
        }
    }

    private record Messages(Channel channel, Outbox outbox, boolean text)
            implements ServerExchange.AnswerWriter {

        @Override
        public void write(byte[] bytes) {
            ByteBuf content = Unpooled.wrappedBuffer(bytes);
            WebSocketFrame frame =
                    text ? new TextWebSocketFrame(content) : new BinaryWebSocketFrame(content);
            channel.write(frame, outbox.promise(bytes.length));
            // A message isn't split, and TLS copies it for each client. So it must not count as
            // shared.
            outbox.awaitRoom(outbox.full() ? bytes.clone() : bytes);
        }

        @Override
        public void flush() {
            channel.flush();
        }

        @Override
        public void end() {
            channel.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE))
                    .addListener(ChannelFutureListener.CLOSE);
        }
    }
}
