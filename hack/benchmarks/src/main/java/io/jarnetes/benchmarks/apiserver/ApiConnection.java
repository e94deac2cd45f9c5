package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2SettingsAckFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One connection to an API server, over HTTP/2 and with the flow control windows of Go's clients.
 * Answers are passed on in parts and never stored: the load generator shares the processors with
 * the server, so it must be cheap.
 */
final class ApiConnection implements AutoCloseable {
    private static final int STREAM_WINDOW_BYTES = 4 << 20;
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;
    private static final int CONNECT_SECONDS = 20;

    private final Channel channel;

    private ApiConnection(Channel channel) {
        this.channel = channel;
    }

    /** Opens connections. */
    interface Source {
        ApiConnection connect() throws IOException, InterruptedException;
    }

    /** Receives an answer, on the event loop of its connection. */
    interface Answer {

        /** Called when the headers have come. */
        default void begin() {}

        /**
         * Receives a part of the body, which the connection releases afterwards. Most callers need
         * only the status.
         */
        default void data(ByteBuf part) {}

        /**
         * Called when the answer is complete or has been cut off.
         *
         * @param status of HTTP; 0 if the answer was cut off
         */
        void end(int status);
    }

    /**
     * TLS with the administrator's certificate. The key exchange is Netty's default and not that of
     * our own clients, which might give our server an advantage.
     *
     * @param pki as {@code pki init} makes it
     */
    static SslContext administrator(Path pki) throws IOException {
        Tls.Identity admin = Tls.Identity.read(pki.resolve("admin.crt"), pki.resolve("admin.key"));
        return SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL)
                .trustManager(Pem.certificates(pki.resolve("ca.crt")))
                .keyManager(admin.key(), admin.chain())
                .applicationProtocolConfig(
                        new ApplicationProtocolConfig(
                                ApplicationProtocolConfig.Protocol.ALPN,
                                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                                ApplicationProtocolNames.HTTP_2))
                .build();
    }

    /**
     * @throws IOException when nobody listens, or the handshake fails
     */
    static ApiConnection open(EventLoopGroup loops, SslContext tls, int port)
            throws IOException, InterruptedException {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        Http2FrameCodec codec =
                Http2FrameCodecBuilder.forClient()
                        .initialSettings(
                                Http2Settings.defaultSettings()
                                        .pushEnabled(false)
                                        .initialWindowSize(STREAM_WINDOW_BYTES))
                        .build();
        ChannelInitializer<Channel> pipeline =
                new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel made) {
                        made.pipeline()
                                .addLast(
                                        tls.newHandler(made.alloc(), "127.0.0.1", port),
                                        codec,
                                        new Http2MultiplexHandler(new Ignored()),
                                        new Beginning(codec, ready));
                    }
                };
        var dialled =
                new Bootstrap()
                        .group(loops)
                        .channel(NettyTransport.clientChannel(loops))
                        .option(ChannelOption.TCP_NODELAY, true)
                        .handler(pipeline)
                        .connect("127.0.0.1", port)
                        .await();
        if (!dialled.isSuccess()) {
            throw new IOException("no connection to port " + port, dialled.cause());
        }
        try {
            ready.get(CONNECT_SECONDS, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException
                | java.util.concurrent.TimeoutException e) {
            dialled.channel().close();
            throw new IOException("no HTTP/2 on port " + port, e);
        }
        return new ApiConnection(dialled.channel());
    }

    /**
     * Sends a request; it waits if the server doesn't allow more streams yet.
     *
     * @param body JSON; null for none
     */
    void send(String method, String path, String accept, byte @Nullable [] body, Answer answer) {
        send(method, path, accept, ApiObjects.JSON, body, answer);
    }

    /** The same with a body of another type than JSON. */
    void send(
            String method,
            String path,
            String accept,
            String type,
            byte @Nullable [] body,
            Answer answer) {
        Http2Headers headers =
                new DefaultHttp2Headers(false)
                        .method(method)
                        .path(path)
                        .scheme("https")
                        .authority("127.0.0.1")
                        .add("accept", accept)
                        .add("user-agent", "bench");
        if (body != null) {
            headers.add("content-type", type).add("content-length", Integer.toString(body.length));
        }
        new Http2StreamChannelBootstrap(channel)
                .handler(new Reader(answer))
                .open()
                .addListener(opened -> {
                    if (!opened.isSuccess()) {
                        answer.end(0);
                        return;
                    }
                    Http2StreamChannel stream = (Http2StreamChannel) opened.getNow();
                    stream.write(new DefaultHttp2HeadersFrame(headers, body == null));
                    if (body != null) {
                        stream.write(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(body), true));
                    }
                    stream.flush();
                });
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }

    /** Servers don't open streams. */
    @ChannelHandler.Sharable
    private static final class Ignored extends ChannelInboundHandlerAdapter {}

    /** Waits until the server has acknowledged our settings. */
    private static final class Beginning extends ChannelInboundHandlerAdapter {
        private final Http2FrameCodec codec;
        private final CompletableFuture<Void> ready;

        Beginning(Http2FrameCodec codec, CompletableFuture<Void> ready) {
            this.codec = codec;
            this.ready = ready;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) throws Exception {
            if (frame instanceof Http2SettingsAckFrame) {
                Http2Connection http = codec.connection();
                http.local()
                        .flowController()
                        .incrementWindowSize(http.connectionStream(), CONNECTION_WINDOW_BYTES);
                context.flush();
                ready.complete(null);
            }
            ReferenceCountUtil.release(frame);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            ready.completeExceptionally(new IOException("the connection was closed"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            ready.completeExceptionally(cause);
            context.close();
        }
    }

    private static final class Reader extends ChannelInboundHandlerAdapter {
        private final Answer answer;
        private int status;
        private boolean over;

        Reader(Answer answer) {
            this.answer = answer;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            switch (frame) {
                case Http2HeadersFrame head -> {
                    CharSequence code = head.headers().status();
                    status = code == null ? status : Integer.parseInt(code.toString());
                    if (head.isEndStream()) {
                        end(status);
                    } else {
                        answer.begin();
                    }
                }
                case Http2DataFrame data -> {
                    answer.data(data.content());
                    data.release();
                    if (data.isEndStream()) {
                        end(status);
                    }
                }
                case Http2ResetFrame reset -> end(0);
                default -> ReferenceCountUtil.release(frame);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(0);
        }

        private void end(int code) {
            if (!over) {
                over = true;
                answer.end(code);
            }
        }
    }
}
