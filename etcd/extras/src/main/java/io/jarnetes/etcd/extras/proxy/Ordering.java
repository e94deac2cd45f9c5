package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * {@code --experimental-serializable-ordering}: no response shows an older state than an earlier
 * response. Serializable reads go to any member. If that member is behind what clients have already
 * seen, the next one is asked. For any thread.
 */
final class Ordering {
    private static final int ROUNDS = 5;

    private final AtomicLong seen = new AtomicLong();
    private final int tries;

    /**
     * @param members the number of members; 0 to accept every response
     */
    Ordering(int members) {
        tries = members * ROUNDS;
    }

    /**
     * Learns the cluster's revision, which clients may have seen before the proxy started. Returns
     * when it is known, or at the stop.
     */
    void recover(Members members, CompletableFuture<?> stop, Log log) {
        RangeRequest read =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("_"))
                        .setKeysOnly(true)
                        .build();
        log.info("waiting for linearized read from cluster to recover ordering");
        while (seen.get() == 0 && !stop.isDone()) {
            CompletableFuture<?> attempt =
                    Registration.<RangeResponse>one(to -> KVGrpc.newStub(members).range(read, to))
                            .thenAccept(found -> seen.set(found.getHeader().getRevision()))
                            .exceptionallyCompose(failure -> {
                                log.warn(
                                        "ordering recovery failed, retrying in 1s",
                                        "error",
                                        Status.fromThrowable(failure).getDescription());
                                return CompletableFuture.runAsync(
                                        () -> {},
                                        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
                            });
            CompletableFuture.anyOf(attempt, stop).join();
        }
    }

    /**
     * Repeats a request until the response is new enough.
     *
     * @param call sends the request to a member; each call uses another one
     * @param revision reads the revision of a response
     */
    <R> void ask(
            Consumer<StreamObserver<R>> call,
            ToLongFunction<R> revision,
            StreamObserver<R> client) {
        if (tries == 0) {
            call.accept(client);
        } else {
            ask(call, revision, client, seen.get(), tries);
        }
    }

    private <R> void ask(
            Consumer<StreamObserver<R>> call,
            ToLongFunction<R> revision,
            StreamObserver<R> client,
            long least,
            int left) {
        call.accept(
                new StreamObserver<>() {
                    private boolean stale;

                    @Override
                    public void onNext(R response) {
                        long found = revision.applyAsLong(response);
                        stale = found < least;
                        if (!stale) {
                            seen.accumulateAndGet(found, Math::max);
                            client.onNext(response);
                        }
                    }

                    @Override
                    public void onError(Throwable failure) {
                        client.onError(failure);
                    }

                    @Override
                    public void onCompleted() {
                        if (!stale) {
                            client.onCompleted();
                        } else if (left > 1) {
                            ask(call, revision, client, least, left - 1);
                        } else {
                            client.onError(
                                    Status.UNKNOWN
                                            .withDescription(
                                                    "etcdclient: no cluster members have a revision"
                                                            + " higher than the previously received"
                                                            + " revision")
                                            .asRuntimeException());
                        }
                    }
                });
    }
}
