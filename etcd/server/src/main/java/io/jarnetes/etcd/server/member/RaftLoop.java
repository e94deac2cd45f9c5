package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.driver.RaftDriver;
import io.jarnetes.etcd.server.driver.ReadIndexer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The raft thread: processes input and ticks, and runs the driver. All input that arrived while the
 * disk was busy shares the next write. The queue itself is unbounded; its senders limit the input:
 * {@link Proposals}, {@link io.jarnetes.etcd.server.peer.ReceiveBuffers} and the questions of
 * {@link RaftSide}.
 */
final class RaftLoop {
    private static final int MAX_TASKS_A_ROUND = 4096;

    private final RaftDriver driver;
    private final ReadIndexer reads;
    private final long tickNanos;
    private final long warnNanos;
    private final Runnable onTick;
    private final Log log;
    private final ConcurrentLinkedQueue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean woken;
    private volatile boolean sleeping;
    private volatile boolean stopped;
    private volatile boolean ended;
    private volatile long applied;

    /**
     * @param warnNanos the delay from which a late loop is logged; the cause is a pause of the JVM
     *     or a slow disk
     * @param onTick runs on the raft thread after each tick
     * @param supervisor is told the reason if the loop ends by itself
     */
    RaftLoop(
            String name,
            RaftDriver driver,
            ReadIndexer reads,
            long tickNanos,
            long warnNanos,
            Runnable onTick,
            Supervisor supervisor,
            Log log) {
        this.driver = driver;
        this.reads = reads;
        this.tickNanos = tickNanos;
        this.warnNanos = warnNanos;
        this.onTick = onTick;
        this.log = log;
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
            Question.refuseAll(inbox);
        } else {
            wake();
        }
    }

    /** Runs a task on the raft thread and completes with its result. */
    <T> CompletableFuture<T> ask(Supplier<T> work) {
        Question<T> question = new Question<>(work);
        execute(question);
        return question.answer();
    }

    /** Wakes the loop, even if it is just about to park. */
    void wake() {
        if (!woken) {
            woken = true;
            if (sleeping) {
                LockSupport.unpark(thread);
            }
        }
    }

    /** Notes the applied index, which the next round uses. */
    void applied(long index) {
        applied = index;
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
        Question.refuseAll(inbox);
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
            long nextTick = System.nanoTime() + tickNanos;
            while (!stopped) {
                nextTick = round(nextTick);
                rest(nextTick);
            }
        } finally {
            end();
        }
    }

    private long round(long nextTick) {
        // Reset this first: input that arrives from here on is either seen below or causes another
        // round.
        woken = false;
        Runnable task = inbox.poll();
        for (int i = 1; task != null; i++) {
            task.run();
            task = i < MAX_TASKS_A_ROUND ? inbox.poll() : null;
        }
        long next = tickIfDue(nextTick);
        driver.node().appliedTo(Math.max(applied, driver.node().applied()));
        reads.poll();
        driver.process();
        return next;
    }

    /** Returns the time of the next tick. */
    private long tickIfDue(long due) {
        long late = System.nanoTime() - due;
        if (late < 0) {
            return due;
        }
        driver.tick();
        reads.tick();
        onTick.run();
        if (late > warnNanos) {
            log.warn(
                    "raft loop was late; the process was paused, or the disk is slow",
                    "late",
                    Duration.ofNanos(late));
        }
        // Missed ticks aren't caught up on, as with Go's ticker.
        return late < tickNanos ? due + tickNanos : System.nanoTime() + tickNanos;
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
