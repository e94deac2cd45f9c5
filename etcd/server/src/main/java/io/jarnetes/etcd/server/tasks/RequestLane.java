package io.jarnetes.etcd.server.tasks;

import io.jarnetes.etcd.server.apply.ServerError;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a few requests to one URL at a time, since each takes a connection. The others wait, and
 * fail together with the first that gets no answer. For any thread.
 */
final class RequestLane {
    private static final int MAX_WAITING = 32_768;

    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private final int maxRunning;
    private int running;

    RequestLane(int maxRunning) {
        this.maxRunning = maxRunning;
    }

    <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> answer =
                turn.thenCompose(
                        v -> request.get().whenComplete((done, failure) -> ended(failure)));
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING) {
                return CompletableFuture.failedFuture(ServerError.TOO_MANY_REQUESTS.exception());
            }
            if (running >= maxRunning) {
                waiting.add(turn);
                return answer;
            }
            running++;
        }
        turn.complete(null);
        return answer;
    }

    private void ended(@Nullable Throwable failure) {
        if (failure != null) {
            giveUp().forEach(turn -> turn.completeExceptionally(failure));
        }
        CompletableFuture<Void> next = passOn();
        if (next != null) {
            next.complete(null);
        }
    }

    private synchronized List<CompletableFuture<Void>> giveUp() {
        List<CompletableFuture<Void>> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    private synchronized @Nullable CompletableFuture<Void> passOn() {
        if (waiting.isEmpty()) {
            running--;
        }
        return waiting.poll();
    }
}
