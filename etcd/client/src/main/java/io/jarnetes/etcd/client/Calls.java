package io.jarnetes.etcd.client;

import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.Retries;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Unary calls as futures, which are repeated as {@link Retries} allows. */
final class Calls {
    private static final int MAX_ATTEMPTS = 30;
    private static final int ATTEMPTS_A_BACKOFF = 6;

    private final Endpoints endpoints;
    private final Duration timeout;
    private final IntToLongFunction pauseMillis;

    Calls(Endpoints endpoints, Duration timeout) {
        this(endpoints, timeout, Retries::pauseMillis);
    }

    /**
     * @param pauseMillis replaces {@link Retries#pauseMillis}
     */
    Calls(Endpoints endpoints, Duration timeout, IntToLongFunction pauseMillis) {
        this.endpoints = endpoints;
        this.timeout = timeout;
        this.pauseMillis = pauseMillis;
    }

    Calls withTimeout(Duration other) {
        return new Calls(endpoints, other, pauseMillis);
    }

    Endpoints endpoints() {
        return endpoints;
    }

    /** A call that is retried on another member while members are unavailable and time is left. */
    <Q, R, T> CompletableFuture<T> read(
            MethodDescriptor<Q, R> method, Q request, Function<R, T> result) {
        return start(new Attempts<>(method, request, result, true));
    }

    /** A call that is retried only if no member can have seen it. */
    <Q, R, T> CompletableFuture<T> write(
            MethodDescriptor<Q, R> method, Q request, Function<R, T> result) {
        return start(new Attempts<>(method, request, result, false));
    }

    /** A call that is never retried; the time-out applies to each part. */
    RangeParts stream(RangeRequest request) {
        return new RangeParts(endpoints, request, timeout);
    }

    /** Whether a stream that ended with this status may be opened again. */
    boolean mayReopen(Status status) {
        Code code = code(status);
        return !endpoints.isClosed()
                && (code == Code.RESOURCE_EXHAUSTED
                        || Retries.mayReopen(code, status.getDescription(), endpoints.size()));
    }

    private static Code code(Status status) {
        return Code.of(status.getCode().value());
    }

    private <Q, R, T> CompletableFuture<T> start(Attempts<Q, R, T> attempts) {
        attempts.next();
        return attempts;
    }

    /** The future of one request, which makes as many calls as that needs. */
    private final class Attempts<Q, R, T> extends CompletableFuture<T>
            implements MemberCall.Listener<R> {
        private final MethodDescriptor<Q, R> method;
        private final Q request;
        private final Function<R, T> result;
        private final boolean readOnly;
        private final long deadlineNanos = System.nanoTime() + timeout.toNanos();
        private int made;
        private @Nullable R answer;
        private volatile @Nullable MemberCall<Q, R> call;

        Attempts(
                MethodDescriptor<Q, R> method, Q request, Function<R, T> result, boolean readOnly) {
            this.method = method;
            this.request = request;
            this.result = result;
            this.readOnly = readOnly;
        }

        void next() {
            if (isDone()) {
                return;
            }
            made++;
            answer = null;
            try {
                var options = new MemberCall.Options(deadlineNanos - System.nanoTime(), Map.of());
                call = endpoints.start(method, request, options, this);
                passOnCancellation();
            } catch (RuntimeException | Error e) {
                // Some attempts run in timers, which would swallow the exception.
                completeExceptionally(EtcdException.of(e));
            }
        }

        @Override
        public boolean cancel(boolean interrupt) {
            boolean cancelled = super.cancel(interrupt);
            passOnCancellation();
            return cancelled;
        }

        private void passOnCancellation() {
            MemberCall<Q, R> current = call;
            if (current != null && isCancelled()) {
                current.cancel("cancelled by the caller");
            }
        }

        @Override
        public boolean isRepeatable() {
            return readOnly;
        }

        @Override
        public void onMessage(R response) {
            answer = response;
        }

        @Override
        public void onClose(Status status, boolean sent) {
            try {
                if (!status.isOk()) {
                    failed(status, sent);
                } else if (answer == null) {
                    failed(
                            Status.INTERNAL.withDescription(
                                    "a member answered OK, but without a message"),
                            true);
                } else {
                    complete(result.apply(answer));
                }
            } catch (RuntimeException | Error e) {
                completeExceptionally(EtcdException.of(e));
            }
        }

        private void failed(Status status, boolean sent) {
            long backoff = pauseMillis.applyAsLong(made / ATTEMPTS_A_BACKOFF);
            boolean timeIsLeft =
                    deadlineNanos - System.nanoTime() > TimeUnit.MILLISECONDS.toNanos(backoff);
            boolean again =
                    Retries.mayRepeat(
                            code(status),
                            status.getDescription(),
                            readOnly || !sent,
                            endpoints.size());
            if (again && timeIsLeft && !endpoints.isClosed() && made < MAX_ATTEMPTS) {
                endpoints.loop().schedule(this::next, backoff, TimeUnit.MILLISECONDS);
            } else {
                completeExceptionally(new EtcdException(explained(status)));
            }
        }

        /**
         * Go's client refuses a large request itself, and kube-apiserver shows that text. We leave
         * the decision to the member, whose limit may be higher, but report a refusal like Go.
         */
        private Status explained(Status status) {
            if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                    && request instanceof MessageLite message
                    && message.getSerializedSize() > Framing.GO_MAX_SEND_BYTES) {
                return status.withDescription(
                        Framing.tooLargeToSend(
                                message.getSerializedSize(), Framing.GO_MAX_SEND_BYTES));
            }
            return status;
        }
    }
}
