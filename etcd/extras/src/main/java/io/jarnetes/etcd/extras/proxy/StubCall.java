package io.jarnetes.etcd.extras.proxy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import java.util.ArrayDeque;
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
    private final Endpoints endpoints;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final Context context = Context.current();
    private final Context.CancellationListener onCancel = _ -> cancel("context canceled", null);
    private volatile @Nullable Listener<R> listener;
    private volatile @Nullable MemberCall<Q, R> call;
    private volatile boolean ready;

    // Only used on the event loop.

    /** Bounded by the call's window, which isn't widened while responses wait here. */
    private final Queue<R> responses = new ArrayDeque<>();

    private long wanted;
    private @Nullable Status status;
    private boolean closed;

    StubCall(Endpoints endpoints, MethodDescriptor<Q, R> method, CallOptions options) {
        this.endpoints = endpoints;
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<R> stub, Metadata headers) {
        listener = stub;
        Deadline deadline = options.getDeadline();
        long timeout =
                deadline == null ? Timeouts.NEVER : deadline.timeRemaining(TimeUnit.NANOSECONDS);
        call =
                endpoints.start(
                        method,
                        null,
                        new MemberCall.Options(timeout, Members.forwarded(headers)),
                        new Events());
        context.addListener(onCancel, Runnable::run);
    }

    private MemberCall<Q, R> started() {
        return Objects.requireNonNull(call, "the call wasn't started");
    }

    @Override
    public void sendMessage(Q message) {
        ready = false;
        started().send(message);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void halfClose() {
        started().halfClose();
    }

    @Override
    public void request(int count) {
        endpoints.onLoop(() -> {
            wanted += count;
            deliver();
            started().resume();
        });
    }

    @Override
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
        Status cancelled = Status.CANCELLED.withDescription(why).withCause(cause);
        endpoints.onLoop(() -> abort(cancelled));
    }

    private void abort(Status why) {
        MemberCall<Q, R> open = call;
        if (open != null && !closed) {
            open.cancel("cancelled by the caller");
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
            if (!closed) {
                responses.add(response);
                deliver();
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
            status = last;
            deliver();
        }
    }
}
