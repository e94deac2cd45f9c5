package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.DynamicMessage;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Drainable;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.grpc.CallAttributes;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call of a service in this process. It follows the rules of gRPC's transports: the service gets
 * requests only when it asks for them, and all events come one after the other on the connection's
 * event loop.
 */
final class GatewayCall<Q, R> extends ServerCall<Q, R> implements CallAttributes.WithShare {
    /** Gives the requests one after the other, on the event loop. */
    interface Requests {
        /** Null if there is none at present. */
        @Nullable DynamicMessage next();

        boolean isEnded();
    }

    /** The only request of a call. */
    static final class OneRequest implements Requests {
        private @Nullable DynamicMessage request;

        OneRequest(DynamicMessage request) {
            this.request = request;
        }

        @Override
        public @Nullable DynamicMessage next() {
            DynamicMessage next = request;
            request = null;
            return next;
        }

        @Override
        public boolean isEnded() {
            return request == null;
        }
    }

    /** Receives the responses one after the other, on any thread. */
    interface Responses {
        /** Converts a response from protobuf's format. */
        byte[] json(byte[] message);

        void send(byte[] json);

        void closed(Status status);

        boolean isReady();
    }

    private final MethodDescriptor<Q, R> method;
    private final Reply reply;
    private final Responses responses;
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    // Only used on the event loop.
    private final Requests requests;
    private @Nullable Listener<Q> listener;
    private int wanted;

    private boolean toldHalfClosed;
    private boolean ended;

    private volatile boolean cancelled;

    private GatewayCall(
            MethodDescriptor<Q, R> method, Reply reply, Requests requests, Responses responses) {
        this.method = method;
        this.reply = reply;
        this.requests = requests;
        this.responses = responses;
    }

    /** To be called on the connection's event loop. */
    static <Q, R> GatewayCall<Q, R> start(
            ServerMethodDefinition<Q, R> definition,
            Metadata headers,
            Reply reply,
            Requests requests,
            Responses responses) {
        GatewayCall<Q, R> call =
                new GatewayCall<>(definition.getMethodDescriptor(), reply, requests, responses);
        call.context.run(
                () -> call.listener = definition.getServerCallHandler().startCall(call, headers));
        call.event(Listener::onReady);
        call.deliver();
        return call;
    }

    // Actions of the client, on the event loop

    /** Ends the call after this time, unless it has ended before. */
    void limit(long nanos) {
        Future<?> timer =
                reply.loop().schedule(() -> fail(Timeouts.exceeded()), nanos, TimeUnit.NANOSECONDS);
        reply.share().onClose(() -> timer.cancel(false));
    }

    /** For any thread. */
    private void fail(Refusal why) {
        cancelled = true;
        responses.closed(GrpcStatus.of(why));
        reply.loop().execute(this::cancel);
    }

    void ready() {
        deliver();
        event(Listener::onReady);
    }

    void cancel() {
        if (!ended) {
            cancelled = true;
            event(Listener::onCancel);
            ended = true;
            context.cancel(null);
        }
    }

    private void event(Consumer<Listener<Q>> event) {
        Listener<Q> to = listener;
        if (to != null && !ended) {
            context.run(() -> event.accept(to));
        }
    }

    /** Passes on the requests that the service wants, as long as the client reads the responses. */
    void deliver() {
        while (wanted > 0 && !ended && responses.isReady()) {
            DynamicMessage message = requests.next();
            if (message == null) {
                break;
            }
            wanted--;
            Q request = method.parseRequest(new ByteArrayInputStream(message.toByteArray()));
            event(to -> to.onMessage(request));
        }
        reply.taken();
        if (requests.isEnded() && !toldHalfClosed) {
            toldHalfClosed = true;
            event(Listener::onHalfClose);
        }
    }

    // Actions of the service, on any thread

    @Override
    public void request(int count) {
        reply.loop()
                .execute(() -> {
                    wanted += count;
                    deliver();
                });
    }

    @Override
    public void sendHeaders(Metadata headers) {}

    /**
     * Copies the response's bytes at once, because some responses refer to a transaction that is
     * closed after this call.
     */
    @Override
    public void sendMessage(R message) {
        if (cancelled) {
            return;
        }
        try (InputStream in = method.streamResponse(message)) {
            // The message and its JSON are in memory together.
            BufferSize room = new BufferSize(reply.share());
            room.reserve(in.available() * 5L / 2);
            byte[] json = responses.json(bytes(in));
            room.set(0);
            responses.send(json);
        } catch (Refusal e) {
            fail(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(InputStream in) throws IOException {
        byte[] bytes = new byte[in.available()];
        ((Drainable) in).drainTo(new ByteBufOutputStream(Unpooled.wrappedBuffer(bytes).clear()));
        return bytes;
    }

    @Override
    public Share share() {
        return reply.share();
    }

    @Override
    public void close(Status status, Metadata trailers) {
        responses.closed(status);
        reply.loop()
                .execute(() -> {
                    event(Listener::onComplete);
                    ended = true;
                    context.cancel(null);
                });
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
        return method;
    }

    @Override
    public Attributes getAttributes() {
        return Attributes.EMPTY;
    }
}
