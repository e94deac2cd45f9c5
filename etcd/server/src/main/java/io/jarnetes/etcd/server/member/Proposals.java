package io.jarnetes.etcd.server.member;

import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.server.apply.ApplyResult;
import io.jarnetes.etcd.server.apply.ServerError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The clients that wait for proposals. Any thread may wait. The apply thread provides the results,
 * and completes them on each waiter's executor, with one task for a whole batch of entries.
 */
final class Proposals {
    /** The largest number of proposals on their way through raft and the applier. */
    static final int MAX_WAITING = 10_000;

    /** The largest total size of the data of all waiting proposals. */
    static final long MAX_WAITING_BYTES =
            Math.min(128L << 20, Runtime.getRuntime().maxMemory() / 6);

    /** Once responses of this size wait for their event loops, further large ones are dropped. */
    private static final long MAX_ANSWER_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final int LARGE_ANSWER_BYTES = 4 << 10;

    private record Waiter(
            CompletableFuture<ApplyResult> future, Executor where, long atNanos, int bytes) {}

    private record Answer(CompletableFuture<ApplyResult> future, ApplyResult result, int bytes) {}

    private final Map<Long, Waiter> waiters = new ConcurrentHashMap<>();
    private final Map<Executor, List<Answer>> answers = new HashMap<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicLong answerBytes = new AtomicLong();
    private final long timeoutNanos;
    private volatile @Nullable RuntimeException closed;

    Proposals(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    int pending() {
        return waiters.size();
    }

    /**
     * Whether another proposal may wait. If not, it has to be refused, since no queue here is
     * unbounded.
     */
    boolean hasRoom() {
        return waiters.size() < MAX_WAITING && waitingBytes.get() < MAX_WAITING_BYTES;
    }

    /**
     * Waits for a proposal.
     *
     * @param bytes the size of its data
     */
    CompletableFuture<ApplyResult> register(long id, int bytes, Executor where) {
        CompletableFuture<ApplyResult> future = new CompletableFuture<>();
        waitingBytes.addAndGet(bytes);
        waiters.put(id, new Waiter(future, where, System.nanoTime() + timeoutNanos, bytes));
        RuntimeException reason = closed;
        if (reason != null) {
            failAll(reason);
        }
        return future;
    }

    private @Nullable Waiter take(long id) {
        Waiter waiter = waiters.remove(id);
        if (waiter != null) {
            waitingBytes.addAndGet(-waiter.bytes());
        }
        return waiter;
    }

    /** Stores a result, which the next {@link #flush} delivers. Called on the apply thread. */
    void done(long id, ApplyResult result) {
        Waiter waiter = take(id);
        if (waiter != null) {
            answers.computeIfAbsent(waiter.where(), w -> new ArrayList<>())
                    .add(answer(waiter, result));
        }
    }

    private Answer answer(Waiter waiter, ApplyResult result) {
        int bytes =
                result.response() instanceof MessageLite message ? message.getSerializedSize() : 0;
        if (bytes > LARGE_ANSWER_BYTES && answerBytes.get() > MAX_ANSWER_BYTES) {
            return new Answer(
                    waiter.future(),
                    ApplyResult.refused(ServerError.RESPONSE_TOO_LARGE.exception()),
                    0);
        }
        answerBytes.addAndGet(bytes);
        return new Answer(waiter.future(), result, bytes);
    }

    private void deliver(Answer answer) {
        answerBytes.addAndGet(-answer.bytes());
        answer.future().complete(answer.result());
    }

    /** Delivers the results. Called on the apply thread. */
    void flush() {
        if (answers.isEmpty()) {
            return;
        }
        answers.forEach((where, batch) -> where.execute(() -> batch.forEach(this::deliver)));
        answers.clear();
    }

    /**
     * Fails proposals that have waited too long. Checks all waiting ones, because a queue of
     * deadlines would keep proposals for seconds after they were answered.
     *
     * @param reason gives the failure for the {@link System#nanoTime} at which a proposal began to
     *     wait
     */
    int expire(LongFunction<RuntimeException> reason) {
        long now = System.nanoTime();
        int failed = 0;
        for (Map.Entry<Long, Waiter> waiter : waiters.entrySet()) {
            long until = waiter.getValue().atNanos();
            if (until - now <= 0) {
                failed += fail(waiter.getKey(), reason.apply(until - timeoutNanos)) ? 1 : 0;
            }
        }
        return failed;
    }

    boolean fail(long id, RuntimeException reason) {
        Waiter waiter = take(id);
        if (waiter == null) {
            return false;
        }
        waiter.where().execute(() -> waiter.future().completeExceptionally(reason));
        return true;
    }

    /** Called when nothing more will be applied: fails all present and future waits. */
    void close(RuntimeException reason) {
        closed = reason;
        failAll(reason);
    }

    private void failAll(RuntimeException reason) {
        for (Long id : List.copyOf(waiters.keySet())) {
            Waiter waiter = take(id);
            if (waiter != null) {
                waiter.future().completeExceptionally(reason);
            }
        }
    }
}
