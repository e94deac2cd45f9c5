package io.jarnetes.etcd.server.member;

import io.jarnetes.etcd.server.apply.ServerError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs slow work for other members, which have no share of the clients' budget. Only so much of it
 * may wait.
 */
public final class SlowWork {
    private final Executor executor;
    private final Semaphore places;

    public SlowWork(Executor executor, int limit) {
        this.executor = executor;
        this.places = new Semaphore(limit);
    }

    /**
     * Fails with "too many requests" beyond the limit.
     *
     * @param cancelled whether the caller has gone; its work is then not begun
     */
    public <T> CompletableFuture<T> run(BooleanSupplier cancelled, Supplier<T> work) {
        if (!places.tryAcquire()) {
            return CompletableFuture.failedFuture(ServerError.TOO_MANY_REQUESTS.exception());
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    places.release();
                    if (cancelled.getAsBoolean()) {
                        throw ServerError.DEADLINE_EXCEEDED.exception();
                    }
                    return work.get();
                },
                executor);
    }
}
