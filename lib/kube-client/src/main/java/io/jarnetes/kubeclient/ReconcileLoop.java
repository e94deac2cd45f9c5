package io.jarnetes.kubeclient;

import io.jarnetes.base.Activity;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A work queue and its worker threads. A key whose reconcile fails comes back after a growing
 * delay. Keys are names of objects, never events.
 *
 * @param <K> names what to reconcile
 */
public final class ReconcileLoop<K> implements Activity, AutoCloseable {

    /** Brings the actual state closer to what one object asks for. */
    @FunctionalInterface
    public interface Reconciler<K> {
        /**
         * @throws ApiException to be called again later
         */
        void reconcile(K key);
    }

    private final String name;
    private final int workers;
    private final Reconciler<K> reconciler;
    private final ServerTime time;
    private final Log log;
    private final Supervisor supervisor;
    private final WorkQueue<K> queue;
    private final ServerTime.Following following;
    private final List<Thread> threads = new ArrayList<>();

    /** One for each worker; a pause takes them all. */
    private final Semaphore turns;

    private boolean writes = true;

    /**
     * @param time the clock for delayed keys
     * @param supervisor ends the program if a worker fails with an {@link Error}
     */
    public ReconcileLoop(
            String name,
            int workers,
            ServerTime time,
            Log log,
            Supervisor supervisor,
            Reconciler<K> reconciler) {
        this.name = name;
        this.workers = workers;
        this.turns = new Semaphore(workers, true);
        this.reconciler = reconciler;
        this.time = time;
        this.log = log;
        this.supervisor = supervisor;
        this.queue = new WorkQueue<>(time::nanoTime);
        this.following = time.follow(queue::clockMoved);
    }

    /** Reports the queue in the program's metrics; to be called before its first use. */
    public void measure(Metrics metrics) {
        queue.measure(metrics, name);
    }

    /** Declares, before the start, that its reconciles change no object. */
    public ReconcileLoop<K> readOnly() {
        writes = false;
        return this;
    }

    /** Starts the workers; until then, keys only collect in the queue. */
    public ReconcileLoop<K> start() {
        supervisor.track(this);
        for (int i = 0; i < workers; i++) {
            threads.add(
                    Thread.ofVirtual().name(name + "-" + i).start(supervisor.vital(this::work)));
        }
        return this;
    }

    public void add(K key) {
        queue.add(key);
    }

    public void addAfter(K key, Duration delay) {
        queue.addAfter(key, delay);
    }

    /** See {@link WorkQueue#idle}. */
    public boolean idle() {
        return queue.idle();
    }

    @Override
    public State state() {
        return queue.state("queue " + name);
    }

    @Override
    public void retryNow() {
        queue.retryNow();
    }

    @Override
    public boolean writes() {
        return writes;
    }

    @Override
    public boolean pause(Duration limit) throws InterruptedException {
        return turns.tryAcquire(workers, limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void resume() {
        turns.release(workers);
    }

    private void work() {
        try {
            for (K key = queue.take(); key != null; key = queue.take()) {
                turns.acquireUninterruptibly();
                try {
                    one(key);
                } finally {
                    turns.release();
                    queue.done(key);
                }
            }
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void one(K key) {
        long ahead = time.aheadNanos();
        try {
            reconciler.reconcile(key);
            queue.forget(key);
        } catch (ApiException e) {
            retry(key, e);
        } catch (StoppedException e) {
            throw e;
        } catch (RuntimeException | LinkageError e) {
            log.error("Unhandled Error", "controller", name, "key", key, "err", e);
            log.debug("Stack", "trace", java.util.Arrays.toString(e.getStackTrace()));
            queue.addRateLimited(key);
        }
        // A delay that was computed before the clock moved, but queued after it, would end late.
        if (time.aheadNanos() != ahead) {
            queue.add(key);
        }
    }

    private void retry(K key, ApiException failure) {
        if (failure.conflict() || failure.code() == 0) {
            log.debug("Retrying", "controller", name, "key", key, "err", failure.getMessage());
        } else {
            log.error(
                    "Unhandled Error", "controller", name, "key", key, "err", failure.getMessage());
        }
        queue.addRateLimited(key);
        if (failure.forbiddenForNow()) {
            // The earlier time counts, so the delay stops growing here.
            queue.addAfter(key, failure.retryAfter());
        }
    }

    @Override
    public void close() {
        supervisor.untrack(this);
        following.close();
        queue.close();
        threads.forEach(Thread::interrupt);
    }
}
