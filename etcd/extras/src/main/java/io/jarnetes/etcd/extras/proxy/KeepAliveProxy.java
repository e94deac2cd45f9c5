package io.jarnetes.etcd.extras.proxy;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Renews leases: one stream to the members for all clients with the same rights, and one request
 * for all clients that renew the same lease within a second.
 */
final class KeepAliveProxy {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Members members;
    private final Map<String, Renewals> byClient = new ConcurrentHashMap<>();

    KeepAliveProxy(Members members) {
        this.members = members;
    }

    /** A client's stream; answers come in the order of its requests. */
    StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
            StreamObserver<LeaseKeepAliveResponse> client) {
        String who = Members.client();
        Context context = Context.current().fork();
        return new StreamObserver<>() {
            private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

            @Override
            public void onNext(LeaseKeepAliveRequest request) {
                CompletableFuture<LeaseKeepAliveResponse> renewed =
                        byClient.computeIfAbsent(who, w -> new Renewals(context))
                                .renew(request.getID());
                last = last.thenCombine(renewed, (before, response) -> answer(response));
                last.exceptionally(this::fail);
            }

            @SuppressWarnings("NullAway") // Void has no other value.
            private Void answer(LeaseKeepAliveResponse response) {
                if (!isGone()) {
                    client.onNext(response);
                }
                return null;
            }

            private boolean isGone() {
                return ((ServerCallStreamObserver<LeaseKeepAliveResponse>) client).isCancelled();
            }

            @SuppressWarnings("NullAway") // Void has no other value
            private Void fail(Throwable failure) {
                if (!isGone()) {
                    client.onError(Status.fromThrowable(failure).asRuntimeException());
                }
                return null;
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {
                last.thenRun(client::onCompleted);
            }
        };
    }

    /** A request for a lease, and when it was answered. */
    private static final class Renewal {
        private final CompletableFuture<LeaseKeepAliveResponse> answer = new CompletableFuture<>();
        private long answeredNanos;

        boolean isFresh(long now) {
            return !answer.isDone()
                    || (!answer.isCompletedExceptionally() && now - answeredNanos < FRESH_NANOS);
        }
    }

    /** The renewals of clients with the same rights. */
    private final class Renewals implements StreamObserver<LeaseKeepAliveResponse> {
        private final Context context;
        private final Map<Long, Renewal> latest = new HashMap<>();
        private final Queue<Renewal> sent = new ArrayDeque<>();
        private @Nullable StreamObserver<LeaseKeepAliveRequest> stream;

        Renewals(Context context) {
            this.context = context;
        }

        synchronized CompletableFuture<LeaseKeepAliveResponse> renew(long id) {
            long now = System.nanoTime();
            Renewal known = latest.get(id);
            if (known != null && known.isFresh(now)) {
                return known.answer;
            }
            latest.values().removeIf(renewal -> !renewal.isFresh(now));
            Renewal renewal = new Renewal();
            latest.put(id, renewal);
            sent.add(renewal);
            if (stream == null) {
                context.run(() -> stream = LeaseGrpc.newStub(members).leaseKeepAlive(this));
            }
            if (stream != null) {
                stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            }
            return renewal.answer;
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            Renewal renewal;
            synchronized (this) {
                renewal = sent.poll();
                if (renewal != null) {
                    renewal.answeredNanos = System.nanoTime();
                }
            }
            if (renewal != null) {
                renewal.answer.complete(response);
            }
        }

        /** Clients will repeat their requests, and the next one opens a new stream. */
        @Override
        public void onError(Throwable failure) {
            Queue<Renewal> lost;
            synchronized (this) {
                lost = new ArrayDeque<>(sent);
                sent.clear();
                latest.clear();
                stream = null;
            }
            lost.forEach(renewal -> renewal.answer.completeExceptionally(failure));
        }

        @Override
        public void onCompleted() {
            onError(Status.UNAVAILABLE.asRuntimeException());
        }
    }
}
