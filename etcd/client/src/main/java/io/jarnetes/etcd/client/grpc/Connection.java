package io.jarnetes.etcd.client.grpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.FrameReader;
import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.KeepAlive;
import io.jarnetes.etcd.rpc.SendWindow;
import io.jarnetes.etcd.rpc.Silence;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** One HTTP/2 connection to a member: writes its calls, and reads their responses. */
final class Connection extends ChannelInboundHandlerAdapter implements KeepAlive.Watched {
    /** How much a member may send ahead, on the connection and on each call. */
    private static final int WINDOW_BYTES = 4 << 20;

    static final int WINDOW_UPDATE_BYTES = WINDOW_BYTES / 4;

    static final Status NO_STATUS =
            Status.INTERNAL.withDescription("the member ended the call without a status");

    private static final Duration PING_TIMEOUT = Duration.ofSeconds(10);

    private final Channel channel;
    private final Address member;
    private final Promise<Connection> greeted;
    private final Runnable onRoom;
    private final RequestHeaders requestHeaders;
    private final ResponseHeaders responseHeaders = new ResponseHeaders();
    private final FrameReader reader = new FrameReader(responseHeaders, new Listener());
    private final Frames frames;
    private final SendWindow window;
    private final Map<Integer, Call<?, ?>> calls = new HashMap<>();
    private final Queue<Call<?, ?>> withData = new ArrayDeque<>();
    private final Deadlines deadlines;
    private final Silence silence;
    private final KeepAlive keepAlive;
    private final Runnable sender = this::send;

    private boolean sendScheduled;
    private int nextStream = 1;
    private long maxCalls = Long.MAX_VALUE;
    private int received;
    private boolean retired;

    /**
     * @param keepAlive after this much silence the member is pinged, if calls are open
     * @param greeted completed when the member's settings arrive; until then it may still refuse us
     * @param onRoom called when a call ends, the limit on calls changes, or the connection retires
     */
    Connection(
            Channel channel,
            Address member,
            Duration keepAlive,
            Promise<Connection> greeted,
            Runnable onRoom) {
        this.channel = channel;
        this.member = member;
        this.greeted = greeted;
        this.onRoom = onRoom;
        this.requestHeaders = new RequestHeaders(member);
        this.frames = new Frames(channel);
        this.window = new SendWindow(channel);
        this.deadlines = new Deadlines(channel.eventLoop(), calls.values());
        this.silence = new Silence(keepAlive, PING_TIMEOUT, System.nanoTime());
        this.keepAlive = new KeepAlive(channel.eventLoop(), silence, this);
    }

    /** Whether it will never take a call again. */
    boolean isRetired() {
        return retired;
    }

    boolean hasRoom() {
        return calls.size() < maxCalls;
    }

    void start(Call<?, ?> call, long now) {
        int stream = nextStream;
        long nanosLeft = call.nanosLeft(now);
        calls.put(stream, call);
        call.begun(this, stream);
        frames.headers(stream, requestHeaders.of(call, nanosLeft), false);
        sendData(call);
        deadlines.checkAfter(nanosLeft, now);
        keepAlive.start();
        if (stream == Integer.MAX_VALUE) {
            retire();
        } else {
            nextStream += 2;
        }
    }

    void sendData(Call<?, ?> call) {
        withData.add(call);
        sendSoon();
    }

    /** Lets the member send more on a stream, or on the whole connection if the stream is 0. */
    void widenWindow(int stream, int bytes) {
        frames.windowUpdate(stream, bytes);
        sendSoon();
    }

    void cancel(Call<?, ?> call) {
        frames.reset(call.stream(), Http2Error.CANCEL);
        remove(call.stream());
        sendSoon();
    }

    private @Nullable Call<?, ?> remove(int stream) {
        Call<?, ?> call = calls.remove(stream);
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
                Call<?, ?> call = withData.remove();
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

    /** etcd closes the connection of a client that pings without any call. */
    @Override
    public boolean mayPing() {
        return !calls.isEmpty();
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
        frames.preface();
        frames.settings(new Http2Settings().pushEnabled(false).initialWindowSize(WINDOW_BYTES));
        widenWindow(0, WINDOW_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        silence.heard(System.nanoTime());
        try {
            reader.read(ctx, (ByteBuf) message);
        } catch (Http2Exception e) {
            broken(new IOException("the answer isn't HTTP/2: " + e.getMessage()));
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

    private void broken(Throwable cause) {
        greeted.tryFailure(cause);
        List<Call<?, ?>> open = List.copyOf(calls.values());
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
            Call<?, ?> call = calls.get(stream);
            if (call == null) {
                return;
            }
            if (last) {
                ended(call, responseHeaders.status());
                return;
            }
            Status foreign = responseHeaders.foreign();
            if (foreign != null) {
                call.abort(foreign);
            }
        }

        private void ended(Call<?, ?> call, Status status) {
            if (call.isHalfClosed()) {
                remove(call.stream());
            } else {
                cancel(call);
            }
            call.trailers(status);
        }

        /** The connection's window is always widened, so that a slow call holds up no others. */
        @Override
        public int onDataRead(
                ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean last) {
            int counted = data.readableBytes() + padding;
            received += counted;
            if (received >= WINDOW_UPDATE_BYTES) {
                widenWindow(0, received);
                received = 0;
            }
            Call<?, ?> call = calls.get(stream);
            if (call != null) {
                call.data(data, counted);
                if (last) {
                    call.abort(NO_STATUS);
                }
            }
            return counted;
        }

        @Override
        protected void onStreamError(int stream, Http2Error error) {
            Call<?, ?> call = calls.get(stream);
            if (call != null) {
                call.abort(Status.INTERNAL.withDescription("the member broke HTTP/2: " + error));
            }
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ctx, int stream, long code) {
            Call<?, ?> call = remove(stream);
            if (call == null) {
                return;
            }
            boolean refused = code == Http2Error.REFUSED_STREAM.code();
            Status status =
                    refused
                            ? Status.UNAVAILABLE
                            : code == Http2Error.CANCEL.code() ? Status.CANCELLED : Status.INTERNAL;
            // A member resets a call whose time is up, and may notice that before our timer does.
            call.close(
                    call.nanosLeft(System.nanoTime()) <= 0
                            ? Call.TOO_LATE
                            : status.withDescription("the member reset the call with code " + code),
                    !refused);
        }

        @Override
        public void onGoAwayRead(
                ChannelHandlerContext ctx, int lastStream, long code, ByteBuf why) {
            retire();
            for (Call<?, ?> call : List.copyOf(calls.values())) {
                if (call.stream() > lastStream) {
                    remove(call.stream());
                    call.close(Status.UNAVAILABLE.withDescription("the member is stopping"), false);
                }
            }
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext ctx, int stream, int increment) {
            Call<?, ?> call = calls.get(stream);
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
            greeted.trySuccess(Connection.this);
        }

        @Override
        public void onPingRead(ChannelHandlerContext ctx, long data) {
            frames.ping(data, true);
            sendSoon();
        }
    }
}
