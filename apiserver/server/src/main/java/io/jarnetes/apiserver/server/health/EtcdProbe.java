package io.jarnetes.apiserver.server.health;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks whether etcd answers, within the time limit of a health check. Checks that start while a
 * request is open share it, and the time that it has already taken counts for them.
 */
public final class EtcdProbe {

    private static final String FAILED = "error getting data from etcd: ";

    private final Runnable question;
    private Asked current = new Asked(CompletableFuture.completedFuture(null), 0);

    private record Asked(CompletableFuture<Void> answer, long atNanos) {}

    /**
     * @param question reads something from etcd; may block, and throws if there is no answer
     */
    public EtcdProbe(Runnable question) {
        this.question = question;
    }

    /** The current problem with etcd; empty if it answers. */
    public Optional<String> failure(Duration limit) {
        Asked asked = ask();
        long left = limit.toNanos() - (System.nanoTime() - asked.atNanos);
        try {
            asked.answer.get(Math.max(0, left), TimeUnit.NANOSECONDS);
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of(FAILED + "context deadline exceeded");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return Optional.of(FAILED + cause.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(FAILED + "context canceled");
        }
    }

    private synchronized Asked ask() {
        if (current.answer.isDone()) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            current = new Asked(answer, System.nanoTime());
            Thread.ofPlatform()
                    .daemon()
                    .name("etcd-health")
                    .start(() -> {
                        try {
                            question.run();
                            answer.complete(null);
                        } catch (RuntimeException | Error e) {
                            answer.completeExceptionally(e);
                        }
                    });
        }
        return current;
    }
}
