package io.jarnetes.kubeclient.component;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import java.util.concurrent.CompletableFuture;

/** A program's work, which runs until it is closed, fails, or loses its Lease. */
public abstract class RunningComponent implements AutoCloseable {
    protected final Supervisor supervisor;

    private final Log log;
    private final Failure crash;
    private final CompletableFuture<Failure> ended = new CompletableFuture<>();

    /** Set by {@link #close} first of all, because failures while closing aren't fatal. */
    protected volatile boolean closed;

    protected RunningComponent(Log log, String fatalMessage) {
        this.log = log;
        crash = new Failure(Failure.Kind.CRASH, fatalMessage);
        supervisor = new Supervisor(log, failure -> fatal(fatalMessage, failure));
    }

    private void fatal(String message, Throwable failure) {
        if (closed) {
            return;
        }
        try {
            log.error(message, "err", failure);
            ended.complete(
                    Failure.of(failure)
                            .afterStart()
                            .worded(KlogLog.entry(message, "err", failure)));
        } finally {
            // There may be no memory left for a message.
            ended.complete(crash);
        }
    }

    protected final void leaseLost(String message) {
        log.error(message);
        ended.complete(new Failure(Failure.Kind.NO_ANSWER, KlogLog.entry(message)));
    }

    public final Supervisor supervisor() {
        return supervisor;
    }

    public final boolean healthy() {
        return !ended.isDone();
    }

    /** Waits, and returns the exit status: 0 after a stop, 1 if the work ended by itself. */
    public final int awaitExit(Invocation invocation) {
        CompletableFuture.anyOf(ended, invocation.stop()).join();
        if (healthy()) {
            return 0;
        }
        invocation.failures().accept(ended.join());
        return 1;
    }
}
