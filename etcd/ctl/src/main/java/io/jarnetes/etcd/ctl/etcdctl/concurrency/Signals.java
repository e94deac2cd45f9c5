package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Lets a command end in an orderly way: a signal interrupts it, wherever it waits. */
final class Signals {
    private final CompletableFuture<Void> asked;
    private final CompletableFuture<Void> delivered;

    Signals(Tool tool) {
        asked = tool.stop().handle();
        Thread command = Thread.currentThread();
        delivered = asked.thenRun(command::interrupt);
    }

    /** Waits for a signal, or until the thread is interrupted for another reason. */
    void await() {
        try {
            // If the interrupt came after this method, it would cancel the command's clean-up.
            delivered.get();
        } catch (InterruptedException e) {
            // The signal has arrived.
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        Thread.interrupted();
    }

    boolean came() {
        return asked.isDone();
    }
}
