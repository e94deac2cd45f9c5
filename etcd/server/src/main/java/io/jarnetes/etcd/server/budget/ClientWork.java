package io.jarnetes.etcd.server.budget;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the slow parts of requests, such as long ranges and passwords, on a pool. Connections take
 * turns, and the work of a request that is over leaves the queue. The pool gets only a few tasks at
 * a time, so that the member's own tasks never wait behind all clients.
 */
public final class ClientWork {
    private final Executor pool;
    private final SequencedMap<ConnectionShare, SequencedSet<Task<?>>> waiting =
            new LinkedHashMap<>();
    private int idleThreads;

    public ClientWork(Executor pool, int threads) {
        this.pool = pool;
        this.idleThreads = threads;
    }

    /** The future is cancelled if the request ends before the work has begun. */
    public <T extends @Nullable Object> CompletableFuture<T> submit(
            Share request, Supplier<T> work) {
        Task<T> task = new Task<>(request, work);
        boolean needsThread = enqueue(task);
        request.onClose(task.onClose);
        if (needsThread) {
            pool.execute(this::runNext);
        }
        return task.result;
    }

    private synchronized boolean enqueue(Task<?> task) {
        waiting.computeIfAbsent(task.request.connection(), _ -> new LinkedHashSet<>()).add(task);
        if (idleThreads == 0) {
            return false;
        }
        idleThreads--;
        return true;
    }

    private synchronized boolean remove(Task<?> task) {
        SequencedSet<Task<?>> tasks = waiting.get(task.request.connection());
        if (tasks == null || !tasks.remove(task)) {
            return false;
        }
        if (tasks.isEmpty()) {
            waiting.remove(task.request.connection());
        }
        return true;
    }

    private synchronized @Nullable Task<?> next() {
        var first = waiting.pollFirstEntry();
        if (first == null) {
            idleThreads++;
            return null;
        }
        Task<?> task = first.getValue().removeFirst();
        if (!first.getValue().isEmpty()) {
            waiting.put(first.getKey(), first.getValue());
        }
        return task;
    }

    private void runNext() {
        Task<?> task = next();
        if (task == null) {
            return;
        }
        task.run();
        try {
            pool.execute(this::runNext);
        } catch (RejectedExecutionException e) {
            // The process is stopping. Its connections close, which cancels the remaining tasks.
        }
    }

    private final class Task<T extends @Nullable Object> {
        final Share request;
        final Supplier<T> work;
        final CompletableFuture<T> result = new CompletableFuture<>();
        final Runnable onClose = this::cancel;

        Task(Share request, Supplier<T> work) {
            this.request = request;
            this.work = work;
        }

        void cancel() {
            if (remove(this)) {
                result.cancel(false);
            }
        }

        void run() {
            request.removeListener(onClose);
            result.completeAsync(work, Runnable::run);
        }
    }
}
