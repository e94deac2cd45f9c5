package io.jarnetes.tests.kubernetes.faults;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A thread that repeats a step. The pauses leave the processors to the servers. */
final class Loop {
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean stopped;

    Loop(Duration pause, Runnable step) {
        Thread.ofPlatform()
                .start(() -> {
                    while (!stopped) {
                        step.run();
                        LockSupport.parkNanos(pause.toNanos());
                    }
                    ended.complete(true);
                });
    }

    /** Waits for the end of the current step. */
    void stop() {
        stopped = true;
        ended.join();
    }
}
