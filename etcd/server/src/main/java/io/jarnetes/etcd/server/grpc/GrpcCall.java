package io.jarnetes.etcd.server.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.rpc.Messages;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.IncomingMessages;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import org.jspecify.annotations.Nullable;

/**
 * One call, between its connection and its service. The service gets requests only when it asks for
 * them, and gets its events one after the other on the connection's event loop. Metadata in
 * responses isn't sent, because etcd's API has none.
 */
final class GrpcCall<Q, R> extends ServerCall<Q, R>
        implements ServerStream, CallAttributes.WithShare {
    /** Smaller requests are part of the fixed amount that each call counts in the budget. */
    private static final int SMALL_REQUEST_BYTES = 512;

    private final GrpcConnection connection;
    private final int stream;
    private final ServerMethodDefinition<Q, R> definition;
    private final Responses responses;
    private final Share share;
    private volatile boolean cancelled;

    // Only used on the event loop.
    private final IncomingMessages requests;
    private final BufferSize requestsSize;
    private final long began;
    private final long timeoutNanos;

    /** Null before the start, and after the last event. */
    private @Nullable Listener<Q> listener;

    private boolean inListener;
    private long wanted;
    private boolean halfClosed;
    private boolean toldHalfClosed;

    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.SERVER_BYTES);

    GrpcCall(
            GrpcConnection connection,
            int stream,
            ServerMethodDefinition<Q, R> definition,
            IncomingMessages requests,
            Share share,
            long began,
            long timeoutNanos) {
        this.connection = connection;
        this.stream = stream;
        this.definition = definition;
        this.requests = requests;
        this.responses = new Responses(stream, share);
        this.share = share;
        this.requestsSize = new BufferSize(share);
        this.began = began;
        this.timeoutNanos = timeoutNanos;
    }

    @Override
    public Share share() {
        return share;
    }

    @Override
    public Responses responses() {
        return responses;
    }

    @Override
    public long nanosLeft(long now) {
        return Deadlines.left(timeoutNanos, began, now);
    }

    // Events of the connection, on the event loop

    void start(Metadata headers) {
        try {
            listener = definition.getServerCallHandler().startCall(this, headers);
        } catch (RuntimeException | Error e) {
            crashed(e);
        }
        tell(true);
    }

    @Override
    public void data(ByteBuf data, int counted, boolean last) {
        received.add(counted);
        if (halfClosed) {
            connection.reset(stream, Http2Error.STREAM_CLOSED);
        } else if (received.isExceeded()) {
            connection.reset(stream, Http2Error.FLOW_CONTROL_ERROR);
        } else {
            halfClosed = last;
            if (listener != null) {
                read(data);
            }
        }
    }

    private void read(ByteBuf data) {
        try {
            requests.add(data.nioBuffer());
            if (halfClosed) {
                requests.end();
            }
            tell(false);
            requestsSize.reserve(requests.heldBytes());
        } catch (Refusal e) {
            fail(GrpcStatus.of(e));
        }
    }

    @Override
    public void resume() {
        if (responses.resumes()) {
            tell(true);
        }
    }

    @Override
    public void completed() {
        connection.ended(stream, halfClosed);
        tellEnd();
        share.close();
    }

    @Override
    public void expired() {
        connection.reset(stream, Http2Error.CANCEL);
    }

    @Override
    public void cancel() {
        cancelled = true;
        responses.discard();
        tellEnd();
        share.close();
    }

    /** Passes pending events to the service, unless it is handling one already. */
    private void tell(boolean ready) {
        Listener<Q> service = listener;
        if (service == null || inListener) {
            return;
        }
        inListener = true;
        try {
            // Requests come first, or a watch with many events would never hear of its
            // cancellation.
            tellRequests(service);
            if (ready) {
                service.onReady();
                tellRequests(service);
            }
        } catch (Refusal e) {
            fail(GrpcStatus.of(e));
        } catch (RuntimeException | Error e) {
            crashed(e);
        } finally {
            inListener = false;
        }
    }

    private void tellRequests(Listener<Q> service) throws Refusal {
        while (wanted > 0 && !requests.isEmpty() && mayTakeRequest()) {
            wanted--;
            byte[] bytes = requests.take();
            requestsSize.set(requests.heldBytes());
            if (hasOneRequest() && bytes.length > SMALL_REQUEST_BYTES) {
                // The parsed request and its proposal live as long as the call.
                share.reserve(2L * bytes.length);
            }
            connection.server().traffic().received().accept(bytes.length);
            service.onMessage(parse(bytes));
        }
        if (!requests.isEmpty()) {
            // The window isn't widened, so the client can't get far ahead of the service.
            return;
        }
        if (halfClosed && !toldHalfClosed) {
            toldHalfClosed = true;
            service.onHalfClose();
        } else if (!halfClosed) {
            connection.widenWindow(stream, received);
        }
    }

    private boolean hasOneRequest() {
        return getMethodDescriptor().getType().clientSendsOneMessage();
    }

    /**
     * A client that doesn't read its responses stops being read. A single request stays unparsed
     * until the service can act on it, because it may be much larger afterwards.
     */
    private boolean mayTakeRequest() {
        return hasOneRequest() ? halfClosed : responses.isReady();
    }

    private Q parse(byte[] bytes) throws Refusal {
        try {
            return Messages.parse(getMethodDescriptor().getRequestMarshaller(), bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new Refusal(
                    Code.INTERNAL, "grpc: error unmarshalling request: " + e.getMessage());
        }
    }

    private void tellEnd() {
        Listener<Q> service = listener;
        if (service == null) {
            return;
        }
        listener = null;
        requests.discard();
        requestsSize.set(0);
        try {
            if (cancelled) {
                service.onCancel();
            } else {
                service.onComplete();
            }
        } catch (RuntimeException | Error e) {
            logCrash(e);
        }
    }

    private void crashed(Throwable failure) {
        logCrash(failure);
        fail(Status.UNKNOWN.withDescription("the call failed unexpectedly; see the server's log"));
    }

    private void logCrash(Throwable failure) {
        String method = getMethodDescriptor().getFullMethodName();
        connection
                .server()
                .log()
                .error("failed to handle a call", "method", method, "error", failure);
    }

    /** Sends the client an error, and tells the service that the call is cancelled. */
    private void fail(Status status) {
        close(status, new Metadata());
        cancelled = true;
        tellEnd();
    }

    // Actions of the service, on any thread

    @Override
    public void request(int count) {
        if (connection.channel().eventLoop().inEventLoop()) {
            wanted += count;
            tell(false);
        } else {
            connection.channel().eventLoop().execute(() -> request(count));
        }
    }

    /** A unary call sends its headers together with the response. */
    @Override
    public void sendHeaders(Metadata headers) {
        if (!getMethodDescriptor().getType().serverSendsOneMessage() && responses.addHeaders()) {
            connection.outbox().add(this);
        }
    }

    /** Copies the bytes at once, because some responses refer to a transaction that ends next. */
    @Override
    public void sendMessage(R message) {
        if (cancelled) {
            return;
        }
        BufferSize room = new BufferSize(share);
        var pieces =
                Messages.encode(
                        getMethodDescriptor().getResponseMarshaller(),
                        message,
                        connection.channel().alloc(),
                        size -> reserve(room, size));
        room.set(0);
        if (pieces.isEmpty()) {
            return;
        }
        int bytes = 0;
        for (int i = 0; i < pieces.size(); i++) {
            bytes += pieces.get(i).readableBytes();
        }
        connection.server().traffic().sent().accept(bytes - Framing.PREFIX_BYTES);
        if (responses.add(pieces)) {
            connection.outbox().add(this);
        }
    }

    /** Ends the call if there is no memory for a response of this size. */
    private boolean reserve(BufferSize room, int size) {
        try {
            room.reserve(Responses.cost(size));
            return true;
        } catch (Refusal e) {
            cancelled = true;
            close(GrpcStatus.of(e), new Metadata());
            return false;
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (responses.close(status)) {
            connection.outbox().add(this);
        }
    }

    @Override
    public boolean isReady() {
        return responses.isReady();
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
        return definition.getMethodDescriptor();
    }

    @Override
    public Attributes getAttributes() {
        return connection.attributes();
    }
}
