package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.etcd.server.driver.RaftRounds;
import io.netty.util.internal.ThreadExecutorMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The raft thread, which runs {@link RaftRounds} and sleeps between them. The queue itself is
 * unbounded; its senders limit the input: {@link Proposals}, {@link
 * io.jarnetes.etcd.server.peer.ReceiveBuffers} and the tasks of {@link RaftSide}.
 */
final class RaftLoop {
    private final RaftRounds rounds;
    private final ConcurrentLinkedQueue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean woken;
    private volatile boolean sleeping;
    private volatile boolean stopped;
    private volatile boolean ended;

    /**
     * @param rounds must use {@link System#nanoTime}
     * @param supervisor is told the reason if the loop ends by itself
     */
    RaftLoop(String name, RaftRounds rounds, Supervisor supervisor) {
        this.rounds = rounds;
        this.thread = supervisor.thread(name, this::run);
    }

    void start() {
        thread.start();
    }

    /**
     * Runs a task on the raft thread. After the end of that thread, a task is dropped, or refused
     * if somebody waits for its result.
     */
    void execute(Runnable task) {
        inbox.add(task);
        if (ended) {
            LoopTask.refuseAll(inbox);
        } else {
            wake();
        }
    }

    /** Runs a task on the raft thread and completes with its result. */
    <T> CompletableFuture<T> ask(Supplier<T> work) {
        LoopTask<T> pending = new LoopTask<>(work);
        execute(pending);
        return pending.answer();
    }

    /** Wakes the loop, even if it is just about to park. */
    void wake() {
        if (!woken) {
            woken = true;
            if (sleeping) {
                unparkSoon();
            }
        }
    }

    /**
     * An event loop first reads everything else that has arrived. Otherwise the round would begin
     * with one request, and the others would need another sync or another ReadIndex. This saves
     * puts and reads 20 to 30 % of their context switches.
     */
    private void unparkSoon() {
        Executor eventLoop = ThreadExecutorMap.currentExecutor();
        if (eventLoop == null) {
            LockSupport.unpark(thread);
            return;
        }
        try {
            eventLoop.execute(() -> LockSupport.unpark(thread));
        } catch (RejectedExecutionException e) {
            LockSupport.unpark(thread);
        }
    }

    /** Notes the applied index, which the next round uses. */
    void applied(long index) {
        rounds.applied(index);
    }

    /** Ends the loop after the present round, and waits for that. */
    void stop() {
        stopped = true;
        LockSupport.unpark(thread);
        if (Thread.currentThread() != thread) {
            joinUninterruptibly();
            end();
        }
    }

    private void end() {
        ended = true;
        LoopTask.refuseAll(inbox);
    }

    private void joinUninterruptibly() {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            long nextTick = rounds.firstTick();
            while (!stopped) {
                // Reset this first: later input is either seen by this round or causes another.
                woken = false;
                nextTick = rounds.run(inbox, nextTick);
                rest(nextTick);
            }
        } finally {
            end();
        }
    }

    private void rest(long until) {
        sleeping = true;
        if (!woken && inbox.isEmpty() && !stopped) {
            long nanos = until - System.nanoTime();
            if (nanos > 0) {
                LockSupport.parkNanos(this, nanos);
            }
        }
        sleeping = false;
    }
}
