package io.jarnetes.etcd.server.member;

import io.jarnetes.etcd.server.apply.ServerError;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Work for one of a member's threads, with a result that somebody waits for. There always is a
 * result: when a thread ends, everything left in its queue and everything that comes later fails
 * with {@link ServerError#STOPPED}.
 */
final class LoopTask<T> implements Runnable {
    private final Supplier<T> work;
    private final CompletableFuture<T> answer = new CompletableFuture<>();

    LoopTask(Supplier<T> work) {
        this.work = work;
    }

    CompletableFuture<T> answer() {
        return answer;
    }

    @Override
    public void run() {
        try {
            answer.complete(work.get());
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        } catch (Error e) {
            answer.completeExceptionally(e);
            throw e;
        }
    }

    private void refuse() {
        answer.completeExceptionally(ServerError.STOPPED.exception());
    }

    /** Empties the queue of a thread that has ended. Safe for several threads at once. */
    static void refuseAll(Queue<Runnable> queue) {
        for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
            if (task instanceof LoopTask<?> pending) {
                pending.refuse();
            }
        }
    }
}
