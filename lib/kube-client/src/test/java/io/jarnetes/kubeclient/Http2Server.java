package io.jarnetes.kubeclient;

import io.jarnetes.base.tls.Tls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An HTTP/2 server over TLS whose paths choose its behaviour: {@code /echo} returns the request,
 * {@code /open} sends headers and never ends, {@code /large} sends {@link #LARGE_BYTES} bytes,
 * {@code /reset} resets the stream, {@code /leave} answers and then sends GOAWAY. Only the first
 * request for {@code /refuse} gets REFUSED_STREAM, for {@code /away} a GOAWAY that excludes it, and
 * for {@code /drop} the end of its connection.
 */
final class Http2Server implements AutoCloseable {

    static final int LARGE_BYTES = 9 << 20;

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Channel listener;
    private final Tls.Identity signed = TestCertificate.identity(List.of("localhost", "127.0.0.1"));
    private final AtomicInteger connections = new AtomicInteger();
    private final CompletableFuture<Void> closedEarly = new CompletableFuture<>();
    private final Set<String> seen = new HashSet<>();
    private volatile boolean largeWritten;

    Http2Server(int maxStreams) throws InterruptedException {
        SslContext tls = Tls.server(signed, List.of(), ClientAuth.NONE, "h2");
        listener =
                new ServerBootstrap()
                        .group(group)
                        .channel(NioServerSocketChannel.class)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        connections.incrementAndGet();
                                        channel.pipeline()
                                                .addLast(
                                                        tls.newHandler(channel.alloc()),
                                                        Http2FrameCodecBuilder.forServer()
                                                                .initialSettings(
                                                                        Http2Settings
                                                                                .defaultSettings()
                                                                                .maxConcurrentStreams(
                                                                                        maxStreams))
                                                                .build(),
                                                        new Http2MultiplexHandler(streams()),
                                                        new Refusals());
                                    }
                                })
                        .bind("127.0.0.1", 0)
                        .sync()
                        .channel();
    }

    /** Some tests let the handshake fail, which Netty would log. */
    private static final class Refusals extends ChannelInboundHandlerAdapter {

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private ChannelInitializer<Channel> streams() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel stream) {
                stream.pipeline()
                        .addLast(
                                new Http2StreamFrameToHttpObjectCodec(true),
                                new HttpObjectAggregator(1 << 20),
                                new Handler());
            }
        };
    }

    String url() {
        return "https://127.0.0.1:" + ((InetSocketAddress) listener.localAddress()).getPort();
    }

    SslContext clientTls() {
        return Tls.client(null, signed.chain(), "h2", "http/1.1");
    }

    /** The number of connections so far. */
    int connections() {
        return connections.get();
    }

    /** Whether all of {@code /large} has been written to the network. */
    boolean largeWritten() {
        return largeWritten;
    }

    /** Completes when the client has closed a stream of {@code /open}. */
    CompletableFuture<Void> closedEarly() {
        return closedEarly;
    }

    private final class Handler extends SimpleChannelInboundHandler<FullHttpRequest> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            if (seen.add(request.uri()) && failOnce(context, request.uri())) {
                return;
            }
            switch (request.uri()) {
                case "/open" -> {
                    context.channel()
                            .closeFuture()
                            .addListener(closed -> closedEarly.complete(null));
                    context.writeAndFlush(head());
                }
                case "/large" -> {
                    context.write(head());
                    ChannelFuture written =
                            context.writeAndFlush(
                                    new DefaultHttpContent(
                                            Unpooled.wrappedBuffer(new byte[LARGE_BYTES])));
                    written.addListener(done -> largeWritten = done.isSuccess());
                    context.writeAndFlush(new DefaultLastHttpContent());
                }
                case "/reset" ->
                        context.pipeline()
                                .firstContext()
                                .writeAndFlush(
                                        new DefaultHttp2ResetFrame(Http2Error.INTERNAL_ERROR));
                case "/leave" -> {
                    context.channel()
                            .parent()
                            .writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
                    answer(context, "bye");
                }
                default ->
                        answer(
                                context,
                                request.method()
                                        + " "
                                        + request.uri()
                                        + " "
                                        + request.headers().get("x-test")
                                        + " "
                                        + request.content().toString(StandardCharsets.UTF_8));
            }
        }

        private static boolean failOnce(ChannelHandlerContext context, String path) {
            ChannelPipeline connection = context.channel().parent().pipeline();
            ChannelHandlerContext below = connection.context(Http2FrameCodec.class);
            switch (path) {
                case "/refuse" ->
                        context.pipeline()
                                .firstContext()
                                .writeAndFlush(
                                        new DefaultHttp2ResetFrame(Http2Error.REFUSED_STREAM));
                case "/away" -> {
                    connection
                            .get(Http2FrameCodec.class)
                            .encoder()
                            .frameWriter()
                            .writeGoAway(below, 0, 0, Unpooled.EMPTY_BUFFER, below.newPromise());
                    below.flush();
                }
                case "/drop" -> below.close();
                default -> {
                    return false;
                }
            }
            return true;
        }

        private static DefaultHttpResponse head() {
            return new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        }

        private static void answer(ChannelHandlerContext context, String text) {
            context.writeAndFlush(
                    new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1,
                            HttpResponseStatus.OK,
                            Unpooled.copiedBuffer(text, StandardCharsets.UTF_8)));
        }
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
