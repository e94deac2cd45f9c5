package io.jarnetes.etcd.extras.discovery;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits without a time limit, but stops when the program has to end. */
final class Waiter {
    /** After this many failures in a row the pauses don't grow any more. */
    private static final int MAX_DOUBLINGS = 8;

    private final CompletableFuture<Void> stop;
    private final Log log;
    private int failures;

    /**
     * @param stop completes when the program has to end
     */
    Waiter(CompletableFuture<Void> stop, Log log) {
        this.stop = stop;
        this.log = log;
    }

    /**
     * Waits for an event or a failure.
     *
     * @return false if there will be none
     */
    boolean await(CompletableFuture<?> event) {
        CompletableFuture.anyOf(stop, event).exceptionally(failure -> null).join();
        requireRunning();
        return !event.isCompletedExceptionally();
    }

    /** To be called after an answer: the next failure counts as the first again. */
    void answered() {
        failures = 0;
    }

    /** To be called after a failure: waits twice as long as the last time. */
    void failed(String what, Exception failure) {
        failures = Math.min(failures + 1, MAX_DOUBLINGS);
        long seconds = 1L << failures;
        log.warn(
                "retry connecting to discovery service",
                "reason",
                what,
                "backoff",
                seconds + "s",
                "error",
                failure.getMessage());
        try {
            stop.get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return;
        } catch (ExecutionException e) {
            // An interrupt also means that the program ends.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw stopped();
    }

    private void requireRunning() {
        if (stop.isDone()) {
            throw stopped();
        }
    }

    private static BootException stopped() {
        return new BootException("discovery: stopped before all members were there");
    }
}
