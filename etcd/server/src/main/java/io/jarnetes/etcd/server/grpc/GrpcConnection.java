package io.jarnetes.etcd.server.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.FrameReader;
import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.rpc.KeepAlive;
import io.jarnetes.etcd.rpc.wire.IncomingMessages;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.jarnetes.etcd.rpc.wire.Silence;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.ConnectionShare;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.HttpService;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One client's HTTP/2 connection, after the preface: reads its frames and keeps its calls. */
final class GrpcConnection extends ChannelInboundHandlerAdapter implements KeepAlive.Watched {

    /**
     * We stop reading when this much is unsent. Flow control limits only data, so a client that
     * never reads could otherwise fill the memory with our answers to pings and refused calls.
     */
    private static final int MAX_UNSENT_BYTES = 1 << 20;

    /** An estimate of the memory of an open call, with its service's objects. */
    private static final int CALL_BYTES = 2 << 10;

    private static final long KEEP_ALIVE_PING = 0;
    private static final long GO_AWAY_PING = 1;

    private final Channel channel;
    private final ServerContext server;
    private final GrpcLimits limits;
    private final Attributes attributes;
    private final ConnectionShare memory;
    private final BufferSize buffers;

    /** Serves the requests that aren't gRPC; like in upstream, only with TLS. */
    private final @Nullable HttpService http;

    private final RequestHeaders request = new RequestHeaders();
    private final FrameReader reader = new FrameReader(request, new Listener());
    private final ResponseHeaders responseHeaders = new ResponseHeaders();
    private final Frames frames;
    private final SendWindow window;
    private final Pings pings;
    private final Outbox outbox;
    private final Map<Integer, ServerStream> calls = new HashMap<>();
    private final Deadlines deadlines;
    private final Silence silence;
    private final KeepAlive keepAlive;

    private long readAt = System.nanoTime();
    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.SERVER_BYTES);
    private int lastStream;
    private State state = State.OPEN;

    private enum State {
        OPEN,
        /** The client was told to go away, but calls that it began before may still arrive. */
        WARNED,
        /** Only the open calls go on. */
        DRAINING,
        CLOSING
    }

    GrpcConnection(Channel channel, ServerContext server, ConnectionShare memory) {
        this.channel = channel;
        this.server = server;
        this.limits = server.limits();
        this.attributes = CallAttributes.of(channel);
        this.memory = memory;
        this.buffers = new BufferSize(memory.open(0));
        this.http = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null ? null : server.http();
        this.frames = new Frames(channel);
        this.window = new SendWindow(channel::isWritable);
        this.pings =
                new Pings(
                        http == null || http.limitsPings()
                                ? limits.minPingInterval()
                                : Duration.ZERO);
        this.outbox = new Outbox(channel, frames, responseHeaders, window, pings);
        this.deadlines = new Deadlines(channel.eventLoop(), calls.values());
        this.silence = new Silence(limits.keepAlive(), limits.keepAliveTimeout(), readAt);
        this.keepAlive = new KeepAlive(channel.eventLoop(), silence, this);
    }

    ServerContext server() {
        return server;
    }

    Channel channel() {
        return channel;
    }

    Attributes attributes() {
        return attributes;
    }

    Outbox outbox() {
        return outbox;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        frames.serverGreeting(limits.maxCalls());
        outbox.sendSoon();
        keepAlive.start();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        readAt = System.nanoTime();
        silence.heard(readAt);
        try {
            reader.read(ctx, (ByteBuf) message);
        } catch (Http2Exception e) {
            server.logClosed(e);
            close(e.error(), String.valueOf(e.getMessage()));
        }
        if (channel.bytesBeforeWritable() > MAX_UNSENT_BYTES) {
            channel.config().setAutoRead(false);
        }
        request.clear();
        countBuffers();
    }

    private void countBuffers() {
        if (channel.isOpen()) {
            buffers.set(reader.heldBytes() + channel.bytesBeforeWritable());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        countBuffers();
        if (channel.isWritable()) {
            channel.config().setAutoRead(true);
            outbox.sendSoon();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        cancelAll();
        reader.close();
        keepAlive.stop();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        server.logClosed(cause);
        ctx.close();
    }

    private void begin(int stream, boolean last) throws Http2Exception {
        if (stream % 2 == 0 || stream <= lastStream) {
            throw Http2Exception.connectionError(
                    Http2Error.PROTOCOL_ERROR, "received an illegal stream id: %d", stream);
        }
        lastStream = stream;
        if (state == State.DRAINING
                || state == State.CLOSING
                || memory.isClosed()
                || calls.size() >= limits.maxCalls()) {
            reset(stream, Http2Error.REFUSED_STREAM);
            return;
        }
        try {
            ServerStream call =
                    http != null && (!request.isGrpc() || server.methods().isEmpty())
                            ? beginHttp(stream, http)
                            : beginCall(stream);
            if (last) {
                call.data(Unpooled.EMPTY_BUFFER, 0, true);
            }
        } catch (Refusal e) {
            frames.headers(
                    stream, responseHeaders.trailersOnly(e.httpStatus(), GrpcStatus.of(e)), true);
            endRequests(stream, last);
            outbox.sendSoon();
        }
    }

    private ServerStream beginHttp(int stream, HttpService service) throws Refusal {
        HttpRequestHead head = request.http(channel.pipeline());
        var begun = new HttpStream(this, stream, head, service, memory.open(0));
        calls.put(stream, begun);
        return begun;
    }

    private ServerStream beginCall(int stream) throws Refusal {
        request.check();
        long timeout = request.timeoutNanos();
        var method = server.methods().find(request.path());
        var requests = new IncomingMessages(limits.maxMessageBytes(), request.isGzip());
        Share share = memory.open(CALL_BYTES + 3L * request.metadataBytes());
        var call = new GrpcCall<>(this, stream, method, requests, share, readAt, timeout);
        calls.put(stream, call);
        deadlines.checkAfter(timeout, readAt);
        call.start(request.metadata());
        return call;
    }

    /** Lets the client send more; stream 0 is the connection. */
    void widenWindow(int stream, ReceiveWindow used) {
        int grant = used.grant();
        if (grant > 0) {
            frames.windowUpdate(stream, grant);
            outbox.sendSoon();
        }
    }

    /** A call's trailers were written. */
    void ended(int stream, boolean halfClosed) {
        calls.remove(stream);
        endRequests(stream, halfClosed);
        closeIfDrained();
    }

    /** After the trailers, tells the client to stop if it is still sending. */
    private void endRequests(int stream, boolean halfClosed) {
        if (!halfClosed) {
            frames.reset(stream, Http2Error.NO_ERROR.code());
        }
    }

    void reset(int stream, Http2Error error) {
        frames.reset(stream, error.code());
        outbox.sendSoon();
        cancel(stream);
    }

    private void cancel(int stream) {
        ServerStream call = calls.remove(stream);
        if (call != null) {
            outbox.remove(call);
            call.cancel();
            closeIfDrained();
        }
    }

    private void cancelAll() {
        state = State.CLOSING;
        deadlines.stop();
        List.copyOf(calls.keySet()).forEach(this::cancel);
    }

    @Override
    public boolean mayPing() {
        return true;
    }

    @Override
    public void ping() {
        ping(KEEP_ALIVE_PING, false);
    }

    @Override
    public void unanswered() {
        channel.close();
    }

    private void ping(long data, boolean ack) {
        frames.ping(data, ack);
        outbox.sendSoon();
    }

    /**
     * Asks the client to begin its further calls elsewhere, and closes when the open ones are over.
     * Once it has answered the ping, no more calls are on their way.
     */
    void goAway() {
        if (state == State.OPEN) {
            state = State.WARNED;
            frames.goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR.code(), "graceful_stop");
            ping(GO_AWAY_PING, false);
        }
    }

    private void closeIfDrained() {
        if (state == State.DRAINING && calls.isEmpty()) {
            cancelAll();
            frames.flushAndClose();
        }
    }

    private void close(Http2Error error, String why) {
        cancelAll();
        frames.goAway(lastStream, error.code(), why);
        frames.flushAndClose();
    }

    /** Frames for calls that are over are ignored, because they may have crossed the trailers. */
    private final class Listener extends FrameReader.Listener {
        @Override
        protected void onHeaders(int stream, boolean last) throws Http2Exception {
            begin(stream, last);
        }

        @Override
        protected void onStreamError(int stream, Http2Error error) {
            reset(stream, error);
        }

        /** The connection's window is always widened, so that a slow call holds up no others. */
        @Override
        public int onDataRead(
                ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean last) {
            int counted = data.readableBytes() + padding;
            received.add(counted);
            widenWindow(0, received);
            ServerStream call = calls.get(stream);
            if (call != null) {
                call.data(data, counted, last);
            }
            return counted;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ctx, int stream, long error) {
            cancel(stream);
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext ctx, int stream, int increment) {
            ServerStream call = calls.get(stream);
            if (call != null) {
                outbox.widenWindow(call, increment);
            } else if (stream == 0) {
                window.widen(increment);
                outbox.sendSoon();
            }
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
            Long tableSize = settings.headerTableSize();
            if (tableSize != null) {
                responseHeaders.tableSize(tableSize);
            }
            Integer initialWindow = settings.initialWindowSize();
            if (initialWindow != null) {
                window.setInitial(initialWindow);
                calls.values().forEach(call -> outbox.widenWindow(call, 0));
            }
            frames.settingsAck();
            outbox.sendSoon();
        }

        @Override
        public void onPingRead(ChannelHandlerContext ctx, long data) throws Http2Exception {
            ping(data, true);
            if (pings.isTooMany(readAt)) {
                // Clients recognise this text, and ping less often afterwards.
                throw Http2Exception.connectionError(
                        Http2Error.ENHANCE_YOUR_CALM, "too_many_pings");
            }
        }

        @Override
        public void onPingAckRead(ChannelHandlerContext ctx, long data) {
            if (data == GO_AWAY_PING && state == State.WARNED) {
                state = State.DRAINING;
                frames.goAway(lastStream, Http2Error.NO_ERROR.code(), "graceful_stop");
                outbox.sendSoon();
                closeIfDrained();
            }
        }
    }
}
