package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Snapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The apply thread. It takes entries, snapshots and tasks in the order in which they came. */
final class ApplyLoop {
    private static final long IDLE_MILLIS = 1_000;

    /** Does the work of the loop, one piece at a time. */
    interface Handler {
        void entries(List<Entry> entries);

        void snapshot(Snapshot snapshot);

        /** Called after each piece of work, and when there was none for a while. */
        void settle();

        /** Whether changes wait for their commit. */
        boolean uncommitted();
    }

    private final Handler handler;
    private final LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final Thread thread;
    private final long commitMillis;
    private volatile boolean ended;

    /** Whether all work from before the stop is done. Only for the apply thread. */
    private boolean finished;

    /**
     * @param commitMillis how long a change may wait for its commit
     */
    ApplyLoop(String name, Handler handler, long commitMillis, Supervisor supervisor) {
        this.handler = handler;
        this.commitMillis = Math.max(1, commitMillis);
        this.thread = supervisor.thread(name, this::run);
    }

    void start() {
        thread.start();
    }

    /** Takes committed entries from the raft thread. */
    void entries(List<Entry> entries) {
        execute(() -> handler.entries(entries));
    }

    void snapshot(Snapshot snapshot) {
        execute(() -> handler.snapshot(snapshot));
    }

    /**
     * Runs a task on the apply thread. After the end of that thread, a task is dropped, or refused
     * if somebody waits for its result.
     */
    void execute(Runnable task) {
        queue.add(task);
        if (ended) {
            LoopTask.refuseAll(queue);
        }
    }

    /** Runs a task on the apply thread and completes with its result. */
    <T> CompletableFuture<T> ask(Supplier<T> work) {
        LoopTask<T> pending = new LoopTask<>(work);
        execute(pending);
        return pending.answer();
    }

    /** Finishes all earlier work, then waits until the thread has ended. */
    void stop() {
        execute(() -> finished = true);
        boolean interrupted = false;
        while (thread.isAlive() && Thread.currentThread() != thread) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        end();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        ended = true;
        LoopTask.refuseAll(queue);
    }

    private void run() {
        try {
            while (!finished) {
                long millis = handler.uncommitted() ? commitMillis : IDLE_MILLIS;
                Runnable task = queue.poll(millis, TimeUnit.MILLISECONDS);
                if (task != null) {
                    task.run();
                }
                if (!finished) {
                    handler.settle();
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the apply thread was interrupted", e);
        } finally {
            end();
        }
    }
}
