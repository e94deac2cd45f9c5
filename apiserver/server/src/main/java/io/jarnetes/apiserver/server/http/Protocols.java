package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.http.memory.ServerMemory;
import io.jarnetes.net.server.ClientConnection;
import io.jarnetes.net.server.RequestDecoder;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** The pipelines: TLS, then by ALPN HTTP/1.1 or HTTP/2, then {@link ExchangeHandler}. */
final class Protocols {

    /**
     * So large that bodies which have to wait never hold up the others. The streams' own windows,
     * of 64 KiB, are what limits a client.
     */
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

    private static final String PLAIN_HTTP =
            "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n";

    /** The limit of request line and headers together, as in Go's server. */
    private static final int MAX_HEADER_BYTES = (1 << 20) + 4096;

    /**
     * How many requests one connection may have in service for each stream that it may open.
     * Cancelled requests count until they end. A connection with more is closed.
     */
    private static final int HANDLERS = 5;

    /** After this many delayed flushes, one is carried out. */
    private static final int MAX_FLUSHES = 256;

    /** These headers would only fill HPACK's tables at both ends of every connection. */
    private static final Set<String> RARELY_REPEATED = Set.of("audit-id", "content-length", "date");

    private Protocols() {}

    /** The parts of the server that its connections need. */
    record Server(
            Application application,
            RequestExecutor executor,
            InFlight inFlight,
            ServerMemory memory,
            int maxStreams) {}

    static void install(
            Channel channel, ClientConnection client, ChannelHandler tls, Server server) {
        channel.pipeline().addLast(tls, new Negotiation(client, server));
    }

    /** HTTP/1.1 without TLS, for {@link PlainLoopback}. */
    static void installPlain(Channel channel, ClientConnection client, Server server) {
        http1(channel.pipeline(), ConnectionInfo.of(channel, client), server);
    }

    private static final class Negotiation extends ApplicationProtocolNegotiationHandler {

        private final ClientConnection client;
        private final Server server;

        Negotiation(ClientConnection client, Server server) {
            super(ApplicationProtocolNames.HTTP_1_1);
            this.client = client;
            this.server = server;
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext context, String protocol) {
            ConnectionInfo connection = ConnectionInfo.of(context.channel(), client);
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
        RequestDecoder decoder = new RequestDecoder(connection.client(), MAX_HEADER_BYTES);
        pipeline.addLast(
                decoder,
                new HttpResponseEncoder(),
                new ExchangeHandler(
                        connection, server, server.executor(), new Inflow.Http1(decoder)));
    }

    private static void http2(ChannelPipeline pipeline, ConnectionInfo connection, Server server) {
        Http2FrameCodec codec = codec(server.maxStreams());
        RequestExecutor bounded =
                new BoundedExecutor(server.executor(), HANDLERS * server.maxStreams());
        ChannelInitializer<Http2StreamChannel> streams =
                new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Http2StreamChannel stream) {
                        Inflow inflow = new Inflow.Http2(stream, codec.connection());
                        stream.pipeline()
                                .addLast(
                                        new Http2StreamFrameToHttpObjectCodec(true),
                                        new ExchangeHandler(connection, server, bounded, inflow));
                    }
                };
        pipeline.addLast(
                // Events for many watches of one connection are sent together.
                new FlushConsolidationHandler(MAX_FLUSHES, true),
                new Http2Meter(connection.client()),
                codec,
                new Http2MultiplexHandler(streams),
                new LastResort());
        pipeline.writeAndFlush(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW_BYTES));
    }

    private static Http2FrameCodec codec(int maxStreams) {
        Http2Settings settings =
                Http2Settings.defaultSettings()
                        .maxConcurrentStreams(maxStreams)
                        .maxHeaderListSize(MAX_HEADER_BYTES);
        return Http2FrameCodecBuilder.forServer()
                .initialSettings(settings)
                .headerSensitivityDetector((name, _) -> RARELY_REPEATED.contains(name.toString()))
                // Netty ends a connection after 200 cancelled requests in 30 seconds, and
                // all its watches with it. Go's server, which clients are made for, counts
                // requests that are still being served instead, and knows no limits for
                // small or empty frames.
                .decoderEnforceMaxRstFramesPerWindow(0, 0)
                .encoderEnforceMaxRstFramesPerWindow(0, 0)
                .decoderEnforceMaxConsecutiveEmptyDataFrames(0)
                // Here, 0 doesn't mean "no limit" but refuses the first frame.
                .decoderEnforceMaxSmallContinuationFrames(Integer.MAX_VALUE)
                .build();
    }

    /** Handles errors of a whole HTTP/2 connection, such as a reset. */
    private static final class LastResort extends ChannelInboundHandlerAdapter {

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
