package io.jarnetes.etcd.client.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.IncomingMessages;
import io.jarnetes.etcd.rpc.Messages;
import io.jarnetes.etcd.rpc.OutgoingData;
import io.jarnetes.etcd.rpc.Refusal;
import io.jarnetes.etcd.rpc.SendWindow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One call. It waits in {@link Endpoints} until a connection takes it. */
public final class Call<Q, R> implements Deadlines.Timed {
    /** The text is Go's, because kube-apiserver passes it on to its clients. */
    static final Status TOO_LATE =
            Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded");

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

        /**
         * While this is false, the member may send no more than one window ahead. Call {@link
         * Call#resume} when it may have become true.
         */
        default boolean wantsMore() {
            return true;
        }
    }

    /**
     * @param timeoutNanos or {@link Deadlines#NEVER}
     * @param requireLeader whether the member must end the call when it has no leader
     */
    public record Options(long timeoutNanos, boolean requireLeader) {
        public static final Options DEFAULT = new Options(Deadlines.NEVER, false);
        public static final Options WITH_LEADER = new Options(Deadlines.NEVER, true);
    }

    private final Endpoints endpoints;
    private final MethodDescriptor<Q, R> method;
    private final Options options;
    private final Listener<R> listener;
    private final long began = System.nanoTime();
    private final OutgoingData requests = new OutgoingData();

    /** There is no limit, because a response may hold all keys of a large cluster. */
    private final IncomingMessages responses = new IncomingMessages(Integer.MAX_VALUE, false);

    private @Nullable Connection connection;
    private int stream;
    private boolean over;

    /** Bytes that the member has sent since its window was last widened. */
    private int received;

    Call(
            Endpoints endpoints,
            MethodDescriptor<Q, R> method,
            Q request,
            Options options,
            Listener<R> listener) {
        this.endpoints = endpoints;
        this.method = method;
        this.options = options;
        this.listener = listener;
        requests.add(encode(request));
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

    boolean requiresLeader() {
        return options.requireLeader;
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

    void begun(Connection carrier, int id) {
        connection = carrier;
        stream = id;
    }

    /** Writes as much as the windows allow, and returns whether that was everything. */
    boolean write(Frames frames, SendWindow window) {
        boolean last = method.getType().clientSendsOneMessage();
        while (requests.bytes() > 0) {
            if (!requests.write(frames, stream, window, last)) {
                return false;
            }
        }
        return true;
    }

    /** Whether our side of the stream has ended. */
    boolean isHalfClosed() {
        return method.getType().clientSendsOneMessage() && requests.bytes() == 0;
    }

    void widenWindow(int bytes) {
        requests.widenWindow(bytes);
    }

    /**
     * @param counted the bytes that count against the window, which includes padding
     */
    void data(ByteBuf data, int counted) {
        received += counted;
        try {
            responses.add(data);
            while (!responses.isEmpty()) {
                listener.onMessage(
                        Messages.parse(method.getResponseMarshaller(), responses.take()));
            }
            askForMore();
        } catch (Refusal e) {
            abort(e.status());
        } catch (InvalidProtocolBufferException e) {
            abort(Status.INTERNAL.withDescription("a response is damaged: " + e.getMessage()));
        } catch (RuntimeException | Error e) {
            // Not CANCELLED or INTERNAL: a watch would open again and get the same response.
            abort(Status.UNKNOWN.withDescription("can't take a response: " + e).withCause(e));
        }
    }

    private void askForMore() {
        if (received >= Connection.WINDOW_UPDATE_BYTES
                && connection != null
                && !over
                && listener.wantsMore()) {
            connection.widenWindow(stream, received);
            received = 0;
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
            close(e.status(), true);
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
            listener.onClose(status, sent);
        }
    }
}
