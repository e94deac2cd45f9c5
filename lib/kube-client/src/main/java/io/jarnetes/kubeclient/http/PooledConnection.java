package io.jarnetes.kubeclient.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2SettingsFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** One connection and the number of its requests. Everything runs on the event loop. */
abstract sealed class PooledConnection {

    private final Channel channel;
    private final Set<ClientExchange> running = new HashSet<>();
    private boolean retired;

    private PooledConnection(Channel channel) {
        this.channel = channel;
    }

    Channel channel() {
        return channel;
    }

    /** Whether it can take another request now. */
    boolean hasRoom() {
        return !retired && channel.isActive() && running.size() < limit();
    }

    /** Accepts no more requests, and closes after the last one. */
    void retire() {
        retired = true;
        if (idle()) {
            channel.close();
        }
    }

    /**
     * Sends a request.
     *
     * @param opened gets the channel to close for ending the request early
     * @param free runs when there is room for another request
     */
    void start(
            FullHttpRequest request,
            ClientExchange exchange,
            Consumer<Channel> opened,
            Runnable free) {
        running.add(exchange);
        send(
                request,
                exchange,
                opened,
                () -> {
                    running.remove(exchange);
                    free.run();
                });
    }

    boolean idle() {
        return running.isEmpty();
    }

    /** Fails all requests in progress and closes the connection. */
    void end(IOException cause) {
        List.copyOf(running).forEach(exchange -> exchange.fail(cause));
        channel.close();
    }

    abstract int limit();

    abstract void send(
            FullHttpRequest request,
            ClientExchange exchange,
            Consumer<Channel> opened,
            Runnable over);

    /** HTTP/1.1, with one request at a time. */
    static final class Http1 extends PooledConnection {

        private static final String LAST = "last";

        Http1(Channel channel) {
            super(channel);
            // The first handler sees bytes between two requests, and the last one sees a further
            // response that came together with the expected one.
            channel.pipeline().addLast(new Unasked(), new HttpClientCodec());
            channel.pipeline().addLast(LAST, new Unasked());
            // Between two requests, nobody else is there to handle a reset by the server.
            channel.pipeline().addLast(new CloseOnError());
        }

        /** Closes an idle connection on which anything arrives, such as a 408. */
        private final class Unasked extends ChannelInboundHandlerAdapter {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (idle()) {
                    ReferenceCountUtil.release(message);
                    retire();
                } else {
                    context.fireChannelRead(message);
                }
            }
        }

        @Override
        int limit() {
            return 1;
        }

        @Override
        void send(
                FullHttpRequest request,
                ClientExchange exchange,
                Consumer<Channel> opened,
                Runnable over) {
            exchange.whenIdle(() -> {
                channel().config().setAutoRead(true);
                over.run();
            });
            channel().pipeline().addBefore(LAST, null, exchange);
            opened.accept(channel());
            write(channel(), request, exchange);
        }
    }

    private static void write(Channel channel, FullHttpRequest request, ClientExchange exchange) {
        channel.writeAndFlush(request)
                .addListener(written -> {
                    if (!written.isSuccess()) {
                        exchange.fail(ClientExchange.lost(failure(written.cause())));
                        channel.close();
                    }
                });
    }

    /** Closes a channel; may be called from any thread. */
    static void close(Channel channel) {
        try {
            channel.close();
        } catch (RejectedExecutionException e) {
            // The event loop has ended, and has closed the channel.
            return;
        }
    }

    static IOException failure(Throwable cause) {
        // The outer exception says only that there was a problem with TLS; its cause says which
        // one.
        if (cause instanceof SSLException) {
            Throwable deepest = cause;
            while (deepest.getCause() != null) {
                deepest = deepest.getCause();
            }
            return new SSLException(deepest.getMessage(), cause);
        }
        return cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
    }

    /** HTTP/2, with as many concurrent requests as the server's settings allow. */
    static final class Http2 extends PooledConnection {

        /** The flow-control windows of Go's client, for a stream and for a connection. */
        private static final int STREAM_WINDOW_BYTES = 4 << 20;

        private static final int CONNECTION_WINDOW_BYTES = 1 << 30;
        private static final int MAX_HEADER_BYTES = 1 << 20;

        /** As in client-go, two such silences lead to a ping, and a third ends the connection. */
        private static final int SILENCE_SECONDS = 15;

        private static final int DEFAULT_LIMIT = 100;

        private final Http2FrameCodec codec;
        private int limit = DEFAULT_LIMIT;
        private boolean leaving;

        private Http2(Channel channel, Http2FrameCodec codec) {
            super(channel);
            this.codec = codec;
        }

        /** Starts HTTP/2; {@code ready} runs when the server's settings have arrived. */
        static void begin(Channel channel, Consumer<PooledConnection> ready) {
            Http2Settings settings =
                    Http2Settings.defaultSettings()
                            .pushEnabled(false)
                            .initialWindowSize(STREAM_WINDOW_BYTES)
                            .maxHeaderListSize(MAX_HEADER_BYTES);
            Http2FrameCodec codec =
                    Http2FrameCodecBuilder.forClient()
                            .initialSettings(settings)
                            .headerSensitivityDetector((name, _) -> rarelyRepeats(name))
                            // Closes at once, without waiting for open streams.
                            .gracefulShutdownTimeoutMillis(0)
                            .build();
            Http2 connection = new Http2(channel, codec);
            channel.pipeline()
                    .addLast(
                            // Requests that are ready together leave in one write.
                            new FlushConsolidationHandler(
                                    FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES,
                                    true),
                            new IdleStateHandler(SILENCE_SECONDS, 0, 0),
                            codec,
                            new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()),
                            connection.new Control(ready));
        }

        /** Such headers would fill the HPACK tables at both ends: 10 kB for each node. */
        private static boolean rarelyRepeats(CharSequence header) {
            return Http2Headers.PseudoHeaderName.PATH.value().contentEquals(header)
                    || HttpHeaderNames.CONTENT_LENGTH.contentEquals(header);
        }

        @Override
        int limit() {
            return leaving ? 0 : limit;
        }

        @Override
        void send(
                FullHttpRequest request,
                ClientExchange exchange,
                Consumer<Channel> opened,
                Runnable over) {
            Future<Http2StreamChannel> stream =
                    new Http2StreamChannelBootstrap(channel())
                            .handler(
                                    new ChannelInitializer<Channel>() {
                                        @Override
                                        protected void initChannel(Channel made) {
                                            made.pipeline()
                                                    .addLast(
                                                            new Http2StreamFrameToHttpObjectCodec(
                                                                    false, false),
                                                            exchange);
                                        }
                                    })
                            .open();
            stream.addListener(done -> {
                if (!done.isSuccess()) {
                    request.release();
                    exchange.fail(failure(done.cause()));
                    over.run();
                    return;
                }
                Channel made = stream.getNow();
                made.closeFuture().addListener(closed -> over.run());
                opened.accept(made);
                write(made, request, exchange);
            });
        }

        /** Handles events that concern the whole connection. */
        private final class Control extends ChannelInboundHandlerAdapter {
            private final Consumer<PooledConnection> ready;
            private boolean started;
            private int silences;

            Control(Consumer<PooledConnection> ready) {
                this.ready = ready;
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object frame)
                    throws Http2Exception {
                if (frame instanceof Http2SettingsFrame settings) {
                    Long most = settings.settings().maxConcurrentStreams();
                    limit =
                            most == null
                                    ? DEFAULT_LIMIT
                                    : (int) Math.clamp(most, 1, Integer.MAX_VALUE);
                    begun(context);
                } else if (frame instanceof Http2GoAwayFrame) {
                    leaving = true;
                    if (idle()) {
                        context.close();
                    }
                }
                ReferenceCountUtil.release(frame);
            }

            private void begun(ChannelHandlerContext context) throws Http2Exception {
                if (started) {
                    return;
                }
                started = true;
                Http2Connection http = codec.connection();
                http.local()
                        .flowController()
                        .incrementWindowSize(http.connectionStream(), CONNECTION_WINDOW_BYTES);
                context.flush();
                ready.accept(Http2.this);
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event instanceof IdleStateEvent idle && idle.state() == IdleState.READER_IDLE) {
                    silences = idle.isFirst() ? 1 : silences + 1;
                    if (silences == 2) {
                        context.writeAndFlush(new DefaultHttp2PingFrame(System.nanoTime()));
                    } else if (silences > 2) {
                        context.close();
                    }
                }
                context.fireUserEventTriggered(event);
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                context.close();
            }
        }
    }
}
