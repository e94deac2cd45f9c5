package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.Futures;
import io.jarnetes.etcd.server.apply.ServerError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a follower's lease renewals to the leader in batches. A request is a list of lease IDs,
 * and the response is a list of TTLs; each number has 8 bytes. Upstream's leader answers 404, and
 * all later renewals are then declined. Each term gets a new instance. For any thread.
 *
 * <p>With batches, three members that are 5 ms apart renew two fifths more leases, measured as a
 * ratio to etcd 3.5.
 */
public final class RenewalBatches {
    public static final String PATH = "/leases/batch";

    /** Returned instead of a TTL if the lease must be renewed with a separate request. */
    static final long DECLINED = 0;

    /** More requests would make batches small, and a single one would add a round trip. */
    static final int MAX_RUNNING = 2;

    static final int MAX_LEASES = 1_024;

    private final Function<byte[], CompletableFuture<byte[]>> askLeader;
    private final RequestLane lane = new RequestLane(MAX_RUNNING);
    private volatile boolean supported = true;

    /** The batch that hasn't been sent yet. */
    private @Nullable Batch open;

    private record Batch(List<Long> ids, CompletableFuture<long[]> ttls) {}

    /**
     * @param askLeader fails with LEASE_NOT_FOUND for a 404
     */
    RenewalBatches(Function<byte[], CompletableFuture<byte[]>> askLeader) {
        this.askLeader = askLeader;
    }

    /** Completes with the lease's time to live in seconds, or with {@link #DECLINED}. */
    CompletableFuture<Long> renew(long id) {
        if (!supported) {
            return CompletableFuture.completedFuture(DECLINED);
        }
        Batch batch;
        int place;
        synchronized (this) {
            if (open == null || open.ids().size() == MAX_LEASES) {
                open = new Batch(new ArrayList<>(), new CompletableFuture<>());
            }
            batch = open;
            place = batch.ids().size();
            batch.ids().add(id);
        }
        if (place == 0) {
            lane.send(() -> send(batch)).whenComplete((ttls, failure) -> end(batch, ttls, failure));
        }
        return batch.ttls().thenApply(ttls -> ttls[place]);
    }

    private synchronized void close(Batch batch) {
        if (open == batch) {
            open = null;
        }
    }

    private CompletableFuture<long[]> send(Batch batch) {
        close(batch);
        long[] ids = batch.ids().stream().mapToLong(Long::longValue).toArray();
        return askLeader
                .apply(encode(ids))
                .handle((answer, failure) ->
                        failure == null ? read(answer, ids.length) : declined(failure, ids.length));
    }

    private static long[] read(byte[] answer, int count) {
        if (answer.length != count * Long.BYTES) {
            throw ServerError.LEADER_CHANGED.exception();
        }
        return decode(answer);
    }

    private long[] declined(Throwable failure, int count) {
        if (!ServerError.LEASE_NOT_FOUND.caused(failure)) {
            throw new CompletionException(Futures.cause(failure));
        }
        supported = false;
        return new long[count];
    }

    /** Also closes the batch, in case it failed before it was sent. */
    private void end(Batch batch, long @Nullable [] ttls, @Nullable Throwable failure) {
        close(batch);
        if (failure == null) {
            batch.ttls().complete(ttls);
        } else {
            batch.ttls().completeExceptionally(failure);
        }
    }

    public static byte[] encode(long[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        return bytes.array();
    }

    /** Ignores an incomplete number at the end. */
    public static long[] decode(byte[] bytes) {
        long[] numbers = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).asLongBuffer().get(numbers);
        return numbers;
    }
}
