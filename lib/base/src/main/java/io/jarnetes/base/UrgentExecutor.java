package io.jarnetes.base;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs short tasks that must not wait for a carrier of virtual threads, such as a lease's renewal,
 * on a few platform threads.
 *
 * <p>Anybody may send such requests, and some block. So when all its threads are busy, a task is
 * also given to the ordinary executor, and runs wherever its turn comes first. A flood thus gets no
 * further threads, and can't make a task wait longer than an ordinary one.
 */
public final class UrgentExecutor implements Executor, AutoCloseable {

    static final int THREADS = 4;

    /** Further tasks go only to the ordinary executor. */
    private static final int MOST_WAITING = 4_096;

    private static final long IDLE_SECONDS = 60;

    private final ThreadPoolExecutor threads;
    private final Executor ordinary;
    private final AtomicInteger unfinished = new AtomicInteger();

    /**
     * @param name of the threads, which start when they are needed
     */
    public UrgentExecutor(String name, Executor ordinary) {
        this.ordinary = ordinary;
        this.threads =
                new ThreadPoolExecutor(
                        THREADS,
                        THREADS,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name(name + "-", 0).daemon().factory());
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        if (unfinished.get() >= THREADS + MOST_WAITING) {
            ordinary.execute(task);
            return;
        }
        Runnable once = once(task);
        boolean waits = unfinished.incrementAndGet() > THREADS;
        threads.execute(() -> {
            try {
                once.run();
            } finally {
                unfinished.decrementAndGet();
            }
        });
        if (waits) {
            ordinary.execute(once);
        }
    }

    /** Runs the task on the first call. The other queue then doesn't keep the task in memory. */
    private static Runnable once(Runnable task) {
        AtomicReference<Runnable> left = new AtomicReference<>(task);
        return () -> left.getAndSet(() -> {}).run();
    }

    /** Interrupts its own threads, and refuses further tasks. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
