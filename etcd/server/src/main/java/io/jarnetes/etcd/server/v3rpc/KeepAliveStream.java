package io.jarnetes.etcd.server.v3rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * One stream of LeaseKeepAlive. A client sends the renewals of all its leases on one stream, and
 * each renewal waits for a quorum, so many run at a time. They are answered in order. The stream
 * isn't read while too many are running, or while the client doesn't read the answers. For the
 * call's event loop.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {
    static final int MAX_RENEWALS = 1_024;

    /** Beyond this number in all streams, each stream has one renewal at a time. */
    static final int MAX_RENEWALS_OF_ALL = 16_384;

    private final ServerCallStreamObserver<LeaseKeepAliveResponse> call;
    private final LongFunction<CompletableFuture<LeaseKeepAliveResponse>> renew;
    private final UnaryOperator<Throwable> status;
    private final AtomicInteger ofAll;
    private final Executor loop = Rpc.here();
    private final Queue<CompletableFuture<LeaseKeepAliveResponse>> renewals = new ArrayDeque<>();
    private boolean reading = true;
    private boolean halfClosed;
    private boolean closed;

    /**
     * @param status turns a failure into the call's status
     * @param ofAll counts the renewals of all streams
     */
    KeepAliveStream(
            ServerCallStreamObserver<LeaseKeepAliveResponse> call,
            LongFunction<CompletableFuture<LeaseKeepAliveResponse>> renew,
            UnaryOperator<Throwable> status,
            AtomicInteger ofAll) {
        this.call = call;
        this.renew = renew;
        this.status = status;
        this.ofAll = ofAll;
        call.disableAutoRequest();
        call.setOnReadyHandler(this::readOn);
        call.setOnCancelHandler(() -> closed = true);
        call.request(1);
    }

    @Override
    public void onNext(LeaseKeepAliveRequest request) {
        reading = false;
        CompletableFuture<LeaseKeepAliveResponse> renewal =
                CompletableFuture.completedFuture(request.getID()).thenCompose(renew::apply);
        renewals.add(renewal);
        ofAll.incrementAndGet();
        renewal.whenCompleteAsync((response, failure) -> answer(), loop);
        readOn();
    }

    private void readOn() {
        boolean room =
                renewals.isEmpty()
                        || (renewals.size() < MAX_RENEWALS && ofAll.get() < MAX_RENEWALS_OF_ALL);
        if (room && !reading && !closed && call.isReady()) {
            reading = true;
            call.request(1);
        }
    }

    private void answer() {
        while (!renewals.isEmpty() && renewals.element().isDone()) {
            ofAll.decrementAndGet();
            send(renewals.remove());
        }
        if (halfClosed && renewals.isEmpty() && !closed) {
            closed = true;
            call.onCompleted();
        }
        readOn();
    }

    private void send(CompletableFuture<LeaseKeepAliveResponse> renewal) {
        if (closed) {
            return;
        }
        if (renewal.isCompletedExceptionally()) {
            closed = true;
            call.onError(status.apply(renewal.exceptionNow()));
        } else {
            call.onNext(renewal.resultNow());
        }
    }

    @Override
    public void onError(Throwable failure) {
        closed = true;
    }

    @Override
    public void onCompleted() {
        halfClosed = true;
        answer();
    }
}
