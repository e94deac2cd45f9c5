package io.jarnetes.apiserver.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.charset.StandardCharsets;

/** The pipelines: TLS, then by ALPN HTTP/1.1 or HTTP/2, then {@link ExchangeHandler}. */
final class Protocols {

    private static final int STREAM_WINDOW_BYTES = 1 << 20;
    private static final String PLAIN_HTTP =
            "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n";

    /** The limit of request line and headers together, as in Go's server. */
    private static final int MAX_HEADER_BYTES = (1 << 20) + 4096;

    private static final int MAX_CHUNK_BYTES = 64 * 1024;

    /**
     * How many requests one connection may have in service for each stream that it may open.
     * Cancelled requests count until they end. A connection with more is closed.
     */
    private static final int HANDLERS = 5;

    /** After this many delayed flushes, one is carried out. */
    private static final int MAX_FLUSHES = 256;

    private Protocols() {}

    /** The parts of the server that its connections need. */
    record Server(
            Application application, RequestExecutor executor, InFlight inFlight, int maxStreams) {

        ExchangeHandler handler(ConnectionInfo connection, RequestExecutor runner) {
            return new ExchangeHandler(connection, application, runner, inFlight);
        }
    }

    static void install(Channel channel, ChannelHandler tls, Server server) {
        channel.pipeline().addLast(tls, new Negotiation(server));
    }

    /** HTTP/1.1 without TLS, for {@link PlainLoopback}. */
    static void installPlain(Channel channel, Server server) {
        http1(channel.pipeline(), ConnectionInfo.of(channel), server);
    }

    private static final class Negotiation extends ApplicationProtocolNegotiationHandler {

        private final Server server;

        Negotiation(Server server) {
            super(ApplicationProtocolNames.HTTP_1_1);
            this.server = server;
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext context, String protocol) {
            ConnectionInfo connection = ConnectionInfo.of(context.channel());
            if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                http2(context.pipeline(), connection, server);
            } else {
                http1(context.pipeline(), connection, server);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event)
                throws Exception {
            if (event instanceof SslHandshakeCompletionEvent handshake
                    && handshake.cause() instanceof NotSslRecordException) {
                // The client used http instead of https. Like Go's server, say so without TLS. The
                // TLS handler, which is the first one, closes the connection after this.
                context.pipeline()
                        .firstContext()
                        .writeAndFlush(
                                Unpooled.copiedBuffer(PLAIN_HTTP, StandardCharsets.US_ASCII));
            }
            super.userEventTriggered(context, event);
        }

        @Override
        protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private static void http1(ChannelPipeline pipeline, ConnectionInfo connection, Server server) {
        pipeline.addLast(
                new HttpServerCodec(MAX_HEADER_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES),
                server.handler(connection, server.executor()));
    }

    private static void http2(ChannelPipeline pipeline, ConnectionInfo connection, Server server) {
        Http2Settings settings =
                Http2Settings.defaultSettings()
                        .maxConcurrentStreams(server.maxStreams())
                        .initialWindowSize(STREAM_WINDOW_BYTES)
                        .maxHeaderListSize(MAX_HEADER_BYTES);
        RequestExecutor bounded =
                new BoundedExecutor(server.executor(), HANDLERS * server.maxStreams());
        ChannelInitializer<Channel> streams =
                new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel stream) {
                        stream.pipeline()
                                .addLast(
                                        new Http2StreamFrameToHttpObjectCodec(true),
                                        server.handler(connection, bounded));
                    }
                };
        pipeline.addLast(
                // Events for many watches of one connection are sent together.
                new FlushConsolidationHandler(MAX_FLUSHES, true),
                Http2FrameCodecBuilder.forServer()
                        .initialSettings(settings)
                        // Netty ends a connection after 200 cancelled requests in 30 seconds, and
                        // all its watches with it. Go's server, which clients are made for, counts
                        // requests that are still being served instead, and knows no limits for
                        // small or empty frames.
                        .decoderEnforceMaxRstFramesPerWindow(0, 0)
                        .encoderEnforceMaxRstFramesPerWindow(0, 0)
                        .decoderEnforceMaxConsecutiveEmptyDataFrames(0)
                        // Here, 0 doesn't mean "no limit" but refuses the first frame.
                        .decoderEnforceMaxSmallContinuationFrames(Integer.MAX_VALUE)
                        .build(),
                new Http2MultiplexHandler(streams),
                new LastResort());
    }

    /** Handles errors of a whole HTTP/2 connection, such as a reset. */
    private static final class LastResort extends ChannelInboundHandlerAdapter {

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
