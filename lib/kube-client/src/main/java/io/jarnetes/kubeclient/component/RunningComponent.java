package io.jarnetes.kubeclient.component;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.util.concurrent.CompletableFuture;

/** A program's work, which runs until it is closed, fails, or loses its Lease. */
public abstract class RunningComponent implements AutoCloseable {
    protected final Supervisor supervisor;

    /** Completes when the Lease is lost, and exceptionally after a fatal error. */
    protected final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Set by {@link #close} first of all, because failures while closing aren't fatal. */
    protected volatile boolean closed;

    protected RunningComponent(Log log, String fatalMessage) {
        supervisor = new Supervisor(log, failure -> fatal(log, fatalMessage, failure));
    }

    private void fatal(Log log, String message, Throwable failure) {
        if (closed) {
            return;
        }
        try {
            log.error(message, "err", failure);
        } finally {
            ended.completeExceptionally(failure);
        }
    }

    public final Supervisor supervisor() {
        return supervisor;
    }

    public final boolean healthy() {
        return !ended.isDone();
    }

    /** Waits, and returns the exit status: 0 after {@code stop}, 1 if the work ended by itself. */
    public final int awaitExit(CompletableFuture<?> stop) {
        CompletableFuture.anyOf(ended.exceptionally(_ -> null), stop).join();
        return healthy() ? 0 : 1;
    }
}
