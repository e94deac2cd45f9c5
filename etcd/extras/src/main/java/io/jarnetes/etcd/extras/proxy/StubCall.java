package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call of etcd's client in the form that grpc-java's stubs need. It ends with the context in
 * which it was made, and its listener runs in that context.
 */
final class StubCall<Q, R> extends ClientCall<Q, R> {
    private static final long RETRY_MILLIS = 50;

    private final Endpoints endpoints;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final @Nullable Forwarding forwarding;
    private final @Nullable BufferSize size;
    private final Context context = Context.current();
    private final Context.CancellationListener onCancel = _ -> cancel("context canceled", null);
    private volatile @Nullable Listener<R> listener;
    private volatile Map<String, String> metadata = Map.of();
    private volatile boolean ready;

    // Only used on the event loop.

    /** Bounded by the call's window, which isn't widened while responses wait here. */
    private final Queue<R> responses = new ArrayDeque<>();

    /** The requests so far, for another attempt; null once the member has responded. */
    private @Nullable List<Q> requests = new ArrayList<>();

    private @Nullable MemberCall<Q, R> call;
    private boolean halfClosed;
    private int repeats;
    private long waitingBytes;
    private long wanted;
    private @Nullable Status status;
    private boolean closed;

    StubCall(
            Endpoints endpoints,
            MethodDescriptor<Q, R> method,
            CallOptions options,
            @Nullable Forwarding forwarding) {
        this.endpoints = endpoints;
        this.method = method;
        this.options = options;
        this.forwarding = forwarding;
        Share share = Members.share();
        this.size = share == null ? null : new BufferSize(share);
    }

    @Override
    public void start(Listener<R> stub, Metadata headers) {
        listener = stub;
        metadata = Members.forwarded(headers);
        if (!endpoints.onLoop(this::attempt)) {
            abort(Status.UNAVAILABLE.withDescription("the client is closed"));
            return;
        }
        context.addListener(onCancel, Runnable::run);
    }

    private void attempt() {
        if (closed) {
            return;
        }
        Deadline deadline = options.getDeadline();
        long timeout =
                deadline == null ? Timeouts.NEVER : deadline.timeRemaining(TimeUnit.NANOSECONDS);
        call =
                endpoints.start(
                        method, null, new MemberCall.Options(timeout, metadata), new Events());
        Objects.requireNonNull(requests).forEach(call::send);
        if (halfClosed) {
            call.halfClose();
        }
    }

    @Override
    public void sendMessage(Q message) {
        ready = false;
        Status refusal = forwarding == null ? null : forwarding.refusal((MessageLite) message);
        endpoints.onLoop(refusal == null ? () -> send(message) : () -> abort(refusal));
    }

    private void send(Q message) {
        if (requests != null) {
            requests.add(message);
        }
        if (call != null) {
            call.send(message);
        }
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void halfClose() {
        endpoints.onLoop(() -> {
            halfClosed = true;
            if (call != null) {
                call.halfClose();
            }
        });
    }

    @Override
    public void request(int count) {
        endpoints.onLoop(() -> {
            wanted += count;
            deliver();
            if (call != null) {
                call.resume();
            }
        });
    }

    @Override
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
        Status cancelled = Status.CANCELLED.withDescription(why).withCause(cause);
        endpoints.onLoop(() -> abort(cancelled));
    }

    private void abort(Status why) {
        if (!closed) {
            if (call != null) {
                call.cancel("cancelled by the caller");
            }
            responses.clear();
            status = why;
            deliver();
        }
    }

    /** Passes on the responses that are wanted, and the status after the last one. */
    private void deliver() {
        while (wanted > 0 && !responses.isEmpty()) {
            wanted--;
            R response = responses.remove();
            waitingBytes -= ((MessageLite) response).getSerializedSize();
            tell(stub -> stub.onMessage(response));
        }
        Status last = status;
        if (last != null && responses.isEmpty() && !closed) {
            closed = true;
            context.removeListener(onCancel);
            tell(stub -> stub.onClose(last, new Metadata()));
        }
    }

    private void tell(Consumer<Listener<R>> event) {
        Runnable task = context.wrap(() -> event.accept(Objects.requireNonNull(listener)));
        // A blocking stub waits for tasks in an executor of its own.
        Executor executor = options.getExecutor();
        try {
            if (executor == null) {
                task.run();
            } else {
                executor.execute(task);
            }
        } catch (RuntimeException e) {
            abort(Status.CANCELLED.withDescription("can't take a response: " + e).withCause(e));
        }
    }

    private final class Events implements MemberCall.Listener<R> {
        @Override
        public void onMessage(R response) {
            if (requests != null && forwarding != null) {
                forwarding.answered();
            }
            requests = null;
            if (!closed) {
                responses.add(response);
                waitingBytes += ((MessageLite) response).getSerializedSize();
                deliver();
            }
        }

        @Override
        public void onArriving(long bytes) throws Refusal {
            if (size != null) {
                // The bytes and the parsed message are in memory together.
                size.reserve(2 * bytes + waitingBytes);
            }
        }

        @Override
        public boolean wantsMore() {
            return responses.isEmpty();
        }

        @Override
        public void onWritten() {
            if (!closed) {
                ready = true;
                tell(Listener::onReady);
            }
        }

        @Override
        public void onClose(Status last, boolean sent) {
            call = null;
            if (size != null) {
                size.set(0);
            }
            if (forwarding != null
                    && requests != null
                    && !endpoints.isClosed()
                    && forwarding.repeats(method, last, sent, repeats)) {
                repeats += sent ? 1 : 0;
                endpoints
                        .loop()
                        .schedule(StubCall.this::attempt, RETRY_MILLIS, TimeUnit.MILLISECONDS);
            } else {
                status = last;
                deliver();
            }
        }
    }
}
