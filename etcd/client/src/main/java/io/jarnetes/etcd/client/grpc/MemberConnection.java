package io.jarnetes.etcd.client.grpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.FrameReader;
import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.rpc.KeepAlive;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.RequestEncoder;
import io.jarnetes.etcd.rpc.wire.ResponseStatus;
import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.jarnetes.etcd.rpc.wire.Silence;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One HTTP/2 connection to a member: writes its calls, and reads their responses. */
final class MemberConnection extends ChannelInboundHandlerAdapter implements KeepAlive.Watched {

    /**
     * Flow control limits only data, so a member that pings and never reads could fill the memory
     * with our answers.
     */
    private static final int MAX_UNSENT_BYTES = 2 * Http2.MAX_HEADER_BYTES;

    private final Channel channel;
    private final Address member;
    private final DialOptions options;
    private final Promise<MemberConnection> greeted;
    private final Runnable onRoom;
    private final RequestEncoder requestHeaders;
    private final ResponseStatus responseHeaders = new ResponseStatus();
    private final FrameReader reader = new FrameReader(responseHeaders, new Listener());
    private final Frames frames;
    private final SendWindow window;
    private final Map<Integer, MemberCall<?, ?>> calls = new HashMap<>();
    private final Queue<MemberCall<?, ?>> withData = new ArrayDeque<>();
    private final Deadlines deadlines;
    private final Silence silence;
    private final KeepAlive keepAlive;
    private final Health health = new Health();
    private final Runnable sender = this::send;

    private boolean sendScheduled;
    private int nextStream = 1;
    private long maxCalls = Long.MAX_VALUE;
    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.CLIENT_BYTES);
    private boolean retired;

    /**
     * @param greeted completed when the member's settings arrive; until then it may still refuse us
     * @param onRoom called when a call ends, the limit on calls changes, or the connection retires
     */
    MemberConnection(
            Channel channel,
            Address member,
            DialOptions options,
            Promise<MemberConnection> greeted,
            Runnable onRoom) {
        this.channel = channel;
        this.member = member;
        this.options = options;
        this.greeted = greeted;
        this.onRoom = onRoom;
        this.requestHeaders = new RequestEncoder(member.secure(), member.authority());
        this.frames = new Frames(channel);
        this.window = new SendWindow(channel::isWritable);
        this.deadlines = new Deadlines(channel.eventLoop(), calls.values());
        this.silence = new Silence(options.ping(), options.pingTimeout(), System.nanoTime());
        this.keepAlive = new KeepAlive(channel.eventLoop(), silence, this);
    }

    /** Whether it will never take a call again. */
    boolean isRetired() {
        return retired;
    }

    Address member() {
        return member;
    }

    Health health() {
        return health;
    }

    int nextStream() {
        return nextStream;
    }

    /** Ends these calls with UNAVAILABLE. The member may still act on them. */
    void giveUp(Predicate<MemberCall<?, ?>> which, String why) {
        for (MemberCall<?, ?> call : calls.values().stream().filter(which).toList()) {
            call.abort(member.unavailable("gave up waiting for", new IOException(why)));
        }
    }

    boolean hasRoom() {
        return calls.size() < maxCalls;
    }

    void start(MemberCall<?, ?> call, long now) {
        int stream = nextStream;
        long nanosLeft = call.nanosLeft(now);
        calls.put(stream, call);
        call.begun(this, stream);
        String path = "/".concat(call.method().getFullMethodName());
        frames.headers(stream, requestHeaders.encode(path, call.metadata(), nanosLeft), false);
        sendData(call);
        deadlines.checkAfter(nanosLeft, now);
        keepAlive();
        if (stream == Integer.MAX_VALUE) {
            retire();
        } else {
            nextStream += 2;
        }
    }

    void sendData(MemberCall<?, ?> call) {
        withData.add(call);
        sendSoon();
    }

    /** Lets the member send more on a stream, or on the whole connection if the stream is 0. */
    void widenWindow(int stream, ReceiveWindow used) {
        int grant = used.grant();
        if (grant > 0) {
            frames.windowUpdate(stream, grant);
            sendSoon();
        }
    }

    void cancel(MemberCall<?, ?> call) {
        frames.reset(call.stream(), Http2Error.CANCEL.code());
        remove(call.stream());
        sendSoon();
    }

    private @Nullable MemberCall<?, ?> remove(int stream) {
        MemberCall<?, ?> call = calls.remove(stream);
        if (retired) {
            sendSoon();
        }
        onRoom.run();
        return call;
    }

    private void retire() {
        retired = true;
        sendSoon();
        onRoom.run();
    }

    /** Flushes in a later task, so that the frames of many calls share one write. */
    private void sendSoon() {
        if (!sendScheduled && channel.isOpen()) {
            sendScheduled = true;
            channel.eventLoop().execute(sender);
        }
    }

    private void send() {
        sendScheduled = false;
        try {
            for (int left = withData.size(); left > 0 && !withData.isEmpty(); left--) {
                MemberCall<?, ?> call = withData.remove();
                if (!call.write(frames, window)) {
                    withData.add(call);
                }
            }
            if (retired && calls.isEmpty()) {
                frames.flushAndClose();
            } else {
                frames.flush();
            }
        } catch (RuntimeException | Error e) {
            broken(e);
        }
    }

    private void keepAlive() {
        if (mayPing()) {
            keepAlive.start();
        }
    }

    @Override
    public boolean mayPing() {
        return options.ping().isPositive()
                && channel.isOpen()
                && (options.pingIdle() || !calls.isEmpty());
    }

    @Override
    public void ping() {
        frames.ping(0, false);
        sendSoon();
    }

    @Override
    public void unanswered() {
        broken(new IOException("the member doesn't answer pings"));
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        frames.clientGreeting();
        sendSoon();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        silence.heard(System.nanoTime());
        try {
            reader.read(ctx, (ByteBuf) message);
        } catch (Http2Exception e) {
            broken(new IOException("the answer isn't HTTP/2: " + e.getMessage()));
        }
        if (channel.isOpen() && channel.bytesBeforeWritable() > MAX_UNSENT_BYTES) {
            broken(new IOException("the member doesn't read"));
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            sendSoon();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            greeted.tryFailure(handshake.cause());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        broken(new IOException("the connection was closed"));
        reader.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        broken(cause);
    }

    void broken(Throwable cause) {
        greeted.tryFailure(cause);
        List<MemberCall<?, ?>> open = List.copyOf(calls.values());
        calls.clear();
        withData.clear();
        retired = true;
        deadlines.stop();
        keepAlive.stop();
        channel.close();
        onRoom.run();
        Status status = member.unavailable("lost the connection to", cause);
        open.forEach(call -> call.close(status, true));
    }

    /** Frames for calls that are over are ignored, because they may have crossed our reset. */
    private final class Listener extends FrameReader.Listener {
        @Override
        protected void onHeaders(int stream, boolean last) {
            MemberCall<?, ?> call = calls.get(stream);
            if (call == null) {
                return;
            }
            if (last) {
                ended(call, responseHeaders.failure());
                return;
            }
            Refusal foreign = responseHeaders.foreign();
            if (foreign != null) {
                call.abort(GrpcStatus.of(foreign));
            }
        }

        private void ended(MemberCall<?, ?> call, @Nullable Refusal failure) {
            if (call.isHalfClosed()) {
                remove(call.stream());
            } else {
                cancel(call);
            }
            call.trailers(failure == null ? Status.OK : GrpcStatus.of(failure));
        }

        /** The connection's window is always widened, so that a slow call holds up no others. */
        @Override
        public int onDataRead(
                ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean last) {
            int counted = data.readableBytes() + padding;
            received.add(counted);
            widenWindow(0, received);
            MemberCall<?, ?> call = calls.get(stream);
            if (call != null) {
                // Events don't count: a member that can't send to its leader still gets them.
                if (call.method().getType().clientSendsOneMessage()) {
                    health.answered();
                }
                call.data(data, counted);
                if (last) {
                    call.abort(GrpcStatus.of(ResponseStatus.missing()));
                }
            }
            return counted;
        }

        @Override
        protected void onStreamError(int stream, Http2Error error) {
            MemberCall<?, ?> call = calls.get(stream);
            if (call != null) {
                call.abort(Status.INTERNAL.withDescription("the member broke HTTP/2: " + error));
            }
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ctx, int stream, long code) {
            MemberCall<?, ?> call = remove(stream);
            if (call == null) {
                return;
            }
            boolean late = call.nanosLeft(System.nanoTime()) <= 0;
            call.close(
                    GrpcStatus.of(ResponseStatus.reset(code, late)), code != Http2.REFUSED_STREAM);
        }

        @Override
        public void onGoAwayRead(
                ChannelHandlerContext ctx, int lastStream, long code, ByteBuf why) {
            retire();
            for (MemberCall<?, ?> call : List.copyOf(calls.values())) {
                if (call.stream() > lastStream) {
                    remove(call.stream());
                    call.close(GrpcStatus.of(ResponseStatus.draining()), false);
                }
            }
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext ctx, int stream, int increment) {
            MemberCall<?, ?> call = calls.get(stream);
            if (call != null) {
                call.widenWindow(increment);
            } else if (stream == 0) {
                window.widen(increment);
            }
            if (!withData.isEmpty()) {
                sendSoon();
            }
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
            Long tableSize = settings.headerTableSize();
            if (tableSize != null) {
                requestHeaders.tableSize(tableSize);
            }
            Integer initialWindow = settings.initialWindowSize();
            if (initialWindow != null) {
                window.setInitial(initialWindow);
            }
            Long limit = settings.maxConcurrentStreams();
            if (limit != null) {
                maxCalls = limit;
                onRoom.run();
            }
            frames.settingsAck();
            sendSoon();
            keepAlive();
            greeted.trySuccess(MemberConnection.this);
        }

        @Override
        public void onPingRead(ChannelHandlerContext ctx, long data) {
            frames.ping(data, true);
            sendSoon();
        }
    }
}
