package io.jarnetes.etcd.client.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.etcd.proto.MetadataNames;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.rpc.Messages;
import io.jarnetes.etcd.rpc.OutgoingData;
import io.jarnetes.etcd.rpc.wire.IncomingMessages;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.ResponseStatus;
import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One call. It waits in {@link Endpoints} until a connection takes it. */
public final class MemberCall<Q, R> implements Deadlines.Timed {
    static final Status TOO_LATE = GrpcStatus.of(Timeouts.exceeded());

    /** Gets the events of a call, on the event loop. */
    public interface Listener<R> {
        /** If this throws, the call ends with UNKNOWN and that cause. */
        void onMessage(R response);

        /**
         * The last event; it must not throw.
         *
         * @param sent false if it is certain that no member has acted on the call
         */
        void onClose(Status status, boolean sent);

        /** Whether the caller begins this call again after UNAVAILABLE, even if it was sent. */
        default boolean isRepeatable() {
            return false;
        }

        /**
         * A response of this size is arriving; 0 when none is.
         *
         * @throws Refusal to end the call
         */
        default void onArriving(long bytes) throws Refusal {}

        /** All requests so far were written; it must not throw. */
        default void onWritten() {}

        /**
         * While this is false, the member may send no more than one window ahead. Call {@link
         * MemberCall#resume} when it may have become true.
         */
        default boolean wantsMore() {
            return true;
        }
    }

    /**
     * The settings of one call.
     *
     * @param timeoutNanos or {@link Timeouts#NEVER}
     * @param metadata further headers
     */
    public record Options(long timeoutNanos, Map<String, String> metadata) {
        public static final Options DEFAULT = new Options(Timeouts.NEVER, Map.of());

        /** The member ends the call when it has no leader. */
        public static final Options WITH_LEADER =
                new Options(Timeouts.NEVER, Map.of(MetadataNames.HAS_LEADER, "true"));
    }

    private final Endpoints endpoints;
    private final MethodDescriptor<Q, R> method;
    private final Options options;
    private final Listener<R> listener;
    private final long began = System.nanoTime();
    private final OutgoingData requests = new OutgoingData();

    private final IncomingMessages responses;

    private @Nullable MemberConnection connection;
    private int stream;
    private boolean over;
    private boolean noMoreRequests;
    private boolean halfClosed;

    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.CLIENT_BYTES);

    MemberCall(
            Endpoints endpoints,
            MethodDescriptor<Q, R> method,
            @Nullable Q request,
            Options options,
            int maxReceiveBytes,
            Listener<R> listener) {
        this.endpoints = endpoints;
        this.method = method;
        this.options = options;
        this.listener = listener;
        this.responses = new IncomingMessages(maxReceiveBytes, false);
        if (request != null) {
            requests.add(encode(request));
            noMoreRequests = method.getType().clientSendsOneMessage();
        }
    }

    /** Sends a further request, for a method that takes a stream of them. */
    public void send(Q request) {
        endpoints.onLoop(() -> {
            if (!over) {
                requests.add(encode(request));
                if (connection != null) {
                    connection.sendData(this);
                }
            }
        });
    }

    /** Tells the member that no more requests follow. */
    public void halfClose() {
        endpoints.onLoop(() -> {
            noMoreRequests = true;
            if (!over && connection != null) {
                connection.sendData(this);
            }
        });
    }

    /** See {@link Listener#wantsMore}. */
    public void resume() {
        endpoints.onLoop(this::askForMore);
    }

    /** Ends the call with CANCELLED. Responses may still arrive until then. */
    public void cancel(String why) {
        endpoints.onLoop(() -> abort(Status.CANCELLED.withDescription(why)));
    }

    private List<ByteBuf> encode(Q request) {
        return Messages.encode(method.getRequestMarshaller(), request, ByteBufAllocator.DEFAULT);
    }

    MethodDescriptor<Q, R> method() {
        return method;
    }

    Map<String, String> metadata() {
        return options.metadata;
    }

    boolean isRepeatable() {
        return listener.isRepeatable();
    }

    int stream() {
        return stream;
    }

    @Override
    public long nanosLeft(long now) {
        return Deadlines.left(options.timeoutNanos, began, now);
    }

    @Override
    public void expired() {
        abort(TOO_LATE);
    }

    void begun(MemberConnection carrier, int id) {
        connection = carrier;
        stream = id;
    }

    /** Writes as much as the windows allow, and returns whether that was everything. */
    boolean write(Frames frames, SendWindow window) {
        if (over || halfClosed) {
            return true;
        }
        if (noMoreRequests && requests.bytes() == 0) {
            frames.data(stream, 0, true);
        }
        while (requests.bytes() > 0) {
            if (!requests.write(frames, stream, window, noMoreRequests)) {
                return false;
            }
        }
        halfClosed = noMoreRequests;
        listener.onWritten();
        return true;
    }

    /** Whether our side of the stream has ended. */
    boolean isHalfClosed() {
        return halfClosed;
    }

    void widenWindow(int bytes) {
        requests.widenWindow(bytes);
    }

    /**
     * @param counted the bytes that count against the window, which includes padding
     */
    void data(ByteBuf data, int counted) {
        received.add(counted);
        try {
            if (received.isExceeded()) {
                throw ResponseStatus.windowExceeded();
            }
            responses.add(data.nioBuffer());
            listener.onArriving(responses.announcedBytes());
            while (!responses.isEmpty()) {
                listener.onMessage(
                        Messages.parse(method.getResponseMarshaller(), responses.take()));
            }
            askForMore();
        } catch (Refusal e) {
            abort(GrpcStatus.of(e));
        } catch (InvalidProtocolBufferException e) {
            abort(Status.INTERNAL.withDescription("a response is damaged: " + e.getMessage()));
        } catch (RuntimeException | Error e) {
            // Not CANCELLED or INTERNAL: a watch would open again and get the same response.
            abort(Status.UNKNOWN.withDescription("can't take a response: " + e).withCause(e));
        }
    }

    private void askForMore() {
        if (connection != null && !over && listener.wantsMore()) {
            connection.widenWindow(stream, received);
        }
    }

    /** The member has ended the call. */
    void trailers(Status status) {
        try {
            if (status.isOk()) {
                responses.end();
            }
            close(status, true);
        } catch (Refusal e) {
            close(GrpcStatus.of(e), true);
        }
    }

    /** Ends the call from our side. */
    void abort(Status status) {
        if (over) {
            return;
        }
        if (connection == null) {
            endpoints.forget(this);
        } else {
            connection.cancel(this);
        }
        close(status, connection != null);
    }

    /** Tells the listener. The caller must have removed the call from its own queue or map. */
    void close(Status status, boolean sent) {
        if (!over) {
            over = true;
            requests.discard();
            responses.discard();
            listener.onClose(status, sent);
        }
    }
}
