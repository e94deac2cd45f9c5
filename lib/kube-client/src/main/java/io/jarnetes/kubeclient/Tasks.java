package io.jarnetes.kubeclient;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Supervisor;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Counts background work that is in no work queue, such as the binding of Pods. Thread-safe. */
public final class Tasks implements Activity {
    private final String name;
    private final Supervisor supervisor;
    private final Set<CountDownLatch> backoffs = new HashSet<>();
    private volatile CountDownLatch hurry = new CountDownLatch(1);
    private int unfinished;
    private long steps;

    private Tasks(String name, Supervisor supervisor) {
        this.name = name;
        this.supervisor = supervisor;
    }

    /** A new counter, which the supervisor tracks. */
    public static Tasks of(String name, Supervisor supervisor) {
        Tasks tasks = new Tasks(name, supervisor);
        supervisor.track(tasks);
        return tasks;
    }

    /** Counts a task until {@link #end} is called for it. */
    public synchronized void begin() {
        if (unfinished == 0 && hurry.getCount() == 0) {
            hurry = new CountDownLatch(1);
        }
        unfinished++;
        steps++;
    }

    public synchronized void end() {
        unfinished--;
    }

    /** Runs a task on a new virtual thread; whatever it throws ends the program. */
    public void start(Runnable task) {
        thread(task).start();
    }

    /** As {@link #start}, but the caller starts the thread. The task counts from now on. */
    public Thread thread(Runnable task) {
        begin();
        return Thread.ofVirtual()
                .name(name)
                .unstarted(() -> {
                    try {
                        supervisor.vital(task).run();
                    } finally {
                        end();
                    }
                });
    }

    /**
     * Sleeps between two attempts of the calling task, which isn't busy meanwhile.
     *
     * @throws StoppedException if the thread is interrupted
     */
    public void backOff(Duration pause) {
        CountDownLatch over = new CountDownLatch(1);
        synchronized (this) {
            backoffs.add(over);
        }
        try {
            var _ = over.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        } finally {
            synchronized (this) {
                backoffs.remove(over);
                steps++;
            }
        }
    }

    /**
     * Sleeps, but stays busy. Returns false if {@link #retryNow} was called since the tasks were
     * last all done.
     */
    boolean defer(Duration pause) throws InterruptedException {
        return !hurry.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public synchronized void retryNow() {
        hurry.countDown();
        backoffs.forEach(CountDownLatch::countDown);
        backoffs.clear();
    }

    @Override
    public synchronized State state() {
        return new State(name, unfinished > backoffs.size(), steps);
    }
}
