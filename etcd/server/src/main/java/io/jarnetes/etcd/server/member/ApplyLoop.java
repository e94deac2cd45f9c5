package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Snapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The apply thread. It takes entries, snapshots and tasks in the order in which they came. While it
 * has nothing to do, the raft thread may stand in for it; the handler never runs on both at once.
 */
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

        /** Whether the raft thread may apply these entries itself. */
        boolean suitsRaftThread(List<Entry> entries);
    }

    private final Handler handler;
    private final LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final Thread thread;
    private final long commitMillis;
    private volatile boolean ended;

    /** The number of tasks that are queued or running. */
    private final AtomicInteger unfinished = new AtomicInteger();

    /** Held while the handler runs. Guards the two fields below. */
    private final ReentrantLock working = new ReentrantLock();

    /** Whether all work from before the stop is done. */
    private boolean finished;

    /** Whether the apply thread will wake by itself in time for the next commit. */
    private boolean watchesCommit;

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
        if (!appliedAtOnce(entries)) {
            execute(() -> handler.entries(entries));
        }
    }

    /**
     * Applies entries on the calling thread if nothing else is waiting. Waking the apply thread
     * takes a tenth of the time of a write.
     */
    private boolean appliedAtOnce(List<Entry> entries) {
        if (unfinished.get() > 0 || !working.tryLock()) {
            return false;
        }
        try {
            if (!watchesCommit || !handler.suitsRaftThread(entries)) {
                return false;
            }
            handler.entries(entries);
            handler.settle();
            return true;
        } finally {
            working.unlock();
        }
    }

    void snapshot(Snapshot snapshot) {
        execute(() -> handler.snapshot(snapshot));
    }

    /**
     * Runs a task on the apply thread. After the end of that thread, a task is dropped, or refused
     * if somebody waits for its result.
     */
    void execute(Runnable task) {
        unfinished.incrementAndGet();
        queue.add(task);
        if (ended) {
            Question.refuseAll(queue);
        }
    }

    /** Runs a task on the apply thread and completes with its result. */
    <T> CompletableFuture<T> ask(Supplier<T> work) {
        Question<T> question = new Question<>(work);
        execute(question);
        return question.answer();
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
        Question.refuseAll(queue);
    }

    private void run() {
        try {
            while (!finished) {
                work(queue.poll(watchesCommit ? commitMillis : IDLE_MILLIS, TimeUnit.MILLISECONDS));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the apply thread was interrupted", e);
        } finally {
            end();
        }
    }

    private void work(@Nullable Runnable task) {
        working.lock();
        try {
            // If the task fails or ends the loop, this keeps the raft thread from applying more.
            watchesCommit = false;
            if (task != null) {
                task.run();
                unfinished.decrementAndGet();
            }
            if (!finished) {
                handler.settle();
                watchesCommit = handler.uncommitted();
            }
        } finally {
            working.unlock();
        }
    }
}
