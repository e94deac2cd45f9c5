package io.jarnetes.etcd.extras.proxy;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Renews leases: one stream to the members for all clients with the same rights, and one request
 * for all clients that renew the same lease within a second.
 */
final class KeepAliveProxy {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How many renewals of one client may wait for their answers; further ones aren't read. */
    private static final int MAX_OF_CLIENT = 256;

    /** How many may wait on one stream to a member, including those of clients that have left. */
    private static final int MAX_OF_STREAM = 65_536;

    private final Members members;

    /** Guarded by {@code this}. */
    private final Map<String, Renewals> byClient = new HashMap<>();

    KeepAliveProxy(Members members) {
        this.members = members;
    }

    /** A client's stream; answers come in the order of its requests. */
    StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
            StreamObserver<LeaseKeepAliveResponse> client) {
        Renewals renewals = join(Members.client());
        Objects.requireNonNull(Members.share()).onClose(() -> leave(renewals));
        Executor loop = Rpc.here();
        var call = (ServerCallStreamObserver<LeaseKeepAliveResponse>) client;
        call.disableAutoRequest();
        call.request(MAX_OF_CLIENT);
        return new StreamObserver<>() {
            private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

            @Override
            public void onNext(LeaseKeepAliveRequest request) {
                CompletableFuture<LeaseKeepAliveResponse> renewed = renewals.renew(request.getID());
                last = last.thenCombineAsync(renewed, (before, response) -> answer(response), loop);
                last.exceptionally(this::fail);
            }

            @SuppressWarnings("NullAway") // Void has no other value.
            private Void answer(LeaseKeepAliveResponse response) {
                if (!call.isCancelled()) {
                    client.onNext(response);
                    call.request(1);
                }
                return null;
            }

            @SuppressWarnings("NullAway") // Void has no other value
            private Void fail(Throwable failure) {
                if (!call.isCancelled()) {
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

    private synchronized Renewals join(String who) {
        Renewals renewals = byClient.computeIfAbsent(who, Renewals::new);
        renewals.clients++;
        return renewals;
    }

    /** The stream to the member ends with its last client. */
    private synchronized void leave(Renewals renewals) {
        if (--renewals.clients == 0) {
            byClient.remove(renewals.who);
            renewals.context.close();
        }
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
        private final String who;
        private final Context.CancellableContext context =
                Members.sharedContext().withCancellation();
        private final SequencedMap<Long, Renewal> latest = new LinkedHashMap<>();
        private final Queue<Renewal> sent = new ArrayDeque<>();
        private @Nullable StreamObserver<LeaseKeepAliveRequest> stream;

        private int clients;

        Renewals(String who) {
            this.who = who;
        }

        synchronized CompletableFuture<LeaseKeepAliveResponse> renew(long id) {
            long now = System.nanoTime();
            Renewal known = latest.get(id);
            if (known != null && known.isFresh(now)) {
                return known.answer;
            }
            if (sent.size() >= MAX_OF_STREAM) {
                return CompletableFuture.failedFuture(
                        Status.UNAVAILABLE
                                .withDescription("etcdserver: too many requests")
                                .asException());
            }
            while (!latest.isEmpty() && !latest.firstEntry().getValue().isFresh(now)) {
                latest.pollFirstEntry();
            }
            Renewal renewal = new Renewal();
            latest.putLast(id, renewal);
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
