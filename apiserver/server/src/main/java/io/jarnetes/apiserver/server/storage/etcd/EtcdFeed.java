package io.jarnetes.apiserver.server.storage.etcd;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one etcd watch of an apiserver, over everything below its prefix, shared by all cachers.
 *
 * <p>Invariant: when {@link #revision} is R, every event up to revision R has been delivered to the
 * sink for its key. So a cacher is as fresh as the feed, and one progress request serves all
 * cachers.
 *
 * <p>Threads: one virtual thread delivers events and runs the tasks of {@link #execute}; any thread
 * may wait for a revision.
 */
public final class EtcdFeed implements AutoCloseable {

    /** Receives the events of one resource, on the feed's thread. */
    public interface Sink {
        /** From now on, every event after this revision is delivered. */
        void onBegin(long revision);

        void onEvents(List<EtcdKv.Event> events);

        /** Events may have been lost, so cached data is useless. {@link #onBegin} follows. */
        void onReset();

        /** Whether it has set values aside that it couldn't decode, or may be about to. */
        boolean mayHaveUnreadable();
    }

    private static final long PROGRESS_INTERVAL_MILLIS = 100;
    private static final long IDLE_PROGRESS_SECONDS = 20;
    private static final long RETRY_MILLIS = 500;

    private final EtcdKv kv;
    private final String prefix;
    private final Supervisor supervisor;
    private final Runnable onRenewal;
    private final Log log;
    private final LinkedBlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final TreeMap<String, Sink> sinks = new TreeMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile long revision;
    private volatile boolean closed;
    private EtcdKv.@Nullable Watch watch;
    private int generation;
    private long progressAskedNanos;
    private volatile @Nullable Thread thread;

    /**
     * @param prefix such as {@code /registry/}
     * @param onRenewal called after sinks have been reset; must not block
     */
    public EtcdFeed(EtcdKv kv, String prefix, Supervisor supervisor, Runnable onRenewal, Log log) {
        this.kv = kv;
        this.prefix = prefix;
        this.supervisor = supervisor;
        this.onRenewal = onRenewal;
        this.log = log;
    }

    public void start() {
        revision = kv.revision();
        sinks.values().forEach(sink -> sink.onBegin(revision));
        openWatch();
        thread = Thread.ofVirtual().name("etcd-feed").start(supervisor.vital(this::run));
    }

    public long revision() {
        return revision;
    }

    /**
     * Runs a task on the feed's thread, between two batches of events. If it fails, so does the
     * future.
     */
    public <T> CompletableFuture<T> execute(Supplier<T> task) {
        CompletableFuture<T> done = new CompletableFuture<>();
        tasks.add(() -> {
            try {
                done.complete(task.get());
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            } catch (Error e) {
                // The waiting thread gets the error, too, and the program ends.
                done.completeExceptionally(e);
                throw e;
            }
        });
        return done;
    }

    /**
     * Delivers the events of keys with this prefix, which ends with a slash, to the sink. If the
     * feed hasn't started yet, this begins with the start.
     */
    public void attach(String keyPrefix, Sink sink) {
        if (thread == null) {
            sinks.put(keyPrefix, sink);
            return;
        }
        execute(
                        () -> {
                            sink.onBegin(revision);
                            return sinks.put(keyPrefix, sink);
                        })
                .join();
    }

    /** Stops delivering events to the sink, and tells it that it has lost some. */
    public void detach(String keyPrefix, Sink sink) {
        execute(
                        () -> {
                            sink.onReset();
                            return sinks.remove(keyPrefix, sink);
                        })
                .join();
    }

    /** Restarts the sinks that couldn't decode a value, because now they may be able to. */
    public void retryUnreadable() {
        add(() -> restart(Sink::mayHaveUnreadable));
    }

    /** Restarts all sinks, and waits for that. */
    public void restartSinks() {
        execute(
                        () -> {
                            restart(_ -> true);
                            return revision;
                        })
                .join();
    }

    private void restart(Predicate<Sink> which) {
        for (Sink sink : sinks.values()) {
            if (which.test(sink)) {
                sink.onReset();
                sink.onBegin(revision);
            }
        }
        onRenewal.run();
    }

    /**
     * Waits until all events up to a revision have been delivered.
     *
     * @throws StorageException TOO_LARGE_REVISION if that takes too long
     */
    public void awaitRevision(long wanted, Duration atMost) {
        if (revision >= wanted) {
            return;
        }
        long deadline = System.nanoTime() + atMost.toNanos();
        while (revision < wanted) {
            long left = deadline - System.nanoTime();
            if (left <= 0 || closed) {
                throw StorageException.tooLarge(wanted, revision);
            }
            askForProgress();
            awaitAdvance(wanted, Math.min(left, TimeUnit.MILLISECONDS.toNanos(50)));
        }
    }

    private void awaitAdvance(long wanted, long nanos) {
        lock.lock();
        try {
            if (revision < wanted) {
                advanced.awaitNanos(nanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StorageException(
                    StorageException.Kind.TIMEOUT, "interrupted while waiting for etcd", e);
        } finally {
            lock.unlock();
        }
    }

    private void askForProgress() {
        lock.lock();
        try {
            long now = System.nanoTime();
            long since = now - progressAskedNanos;
            if (progressAskedNanos != 0
                    && since < TimeUnit.MILLISECONDS.toNanos(PROGRESS_INTERVAL_MILLIS)) {
                return;
            }
            progressAskedNanos = now;
        } finally {
            lock.unlock();
        }
        kv.requestProgress();
    }

    private void run() {
        while (!closed) {
            try {
                Runnable task = tasks.poll(IDLE_PROGRESS_SECONDS, TimeUnit.SECONDS);
                if (task == null) {
                    kv.requestProgress();
                } else {
                    task.run();
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                log.error("a task of the etcd watch failed", "err", e);
            }
        }
    }

    private void openWatch() {
        int mine = ++generation;
        watch =
                kv.watch(
                        prefix,
                        revision + 1,
                        new EtcdKv.Listener() {
                            @Override
                            public void onBatch(EtcdKv.Batch batch) {
                                add(() -> handOut(batch, mine));
                            }

                            @Override
                            public void onFailure(StorageException failure) {
                                add(() -> reopen(failure, mine));
                            }
                        });
    }

    /**
     * Queues a task for the feed's thread. A failure here must end the program: the client doesn't
     * repeat events, so they would be lost for good.
     */
    private void add(Runnable task) {
        supervisor.vital(() -> tasks.add(task)).run();
    }

    private void handOut(EtcdKv.Batch batch, int from) {
        if (from != generation) {
            return;
        }
        try {
            handOut(batch);
        } catch (RuntimeException e) {
            log.error("can't apply a change from etcd to the caches", "err", e);
            String why = "can't apply a change to the caches: " + e;
            reopen(new StorageException(StorageException.Kind.UNAVAILABLE, why, e), from);
        }
    }

    private void handOut(EtcdKv.Batch batch) {
        // One call for each sink, so that no reader sees only a part of a transaction.
        Map<Sink, List<EtcdKv.Event>> bySink = new LinkedHashMap<>();
        for (EtcdKv.Event event : batch.events()) {
            Sink sink = sinkOf(event);
            if (sink != null) {
                bySink.computeIfAbsent(sink, first -> new ArrayList<>()).add(event);
            }
        }
        bySink.forEach(Sink::onEvents);
        advance(batch.revision());
    }

    private @Nullable Sink sinkOf(EtcdKv.Event event) {
        String key = event.kv().key();
        var candidate = sinks.floorEntry(key);
        return candidate != null && key.startsWith(candidate.getKey())
                ? candidate.getValue()
                : null;
    }

    private void advance(long to) {
        if (to <= revision) {
            return;
        }
        lock.lock();
        try {
            revision = to;
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The watch has ended for good. Events may have been missed, so all caches start again. */
    private void reopen(StorageException failure, int from) {
        if (from != generation || closed) {
            return;
        }
        if (watch != null) {
            watch.close();
        }
        log.warn("the etcd watch has ended, reloading all caches", "err", failure.getMessage());
        List.copyOf(sinks.values()).forEach(Sink::onReset);
        while (!closed) {
            try {
                advance(kv.revision());
                sinks.values().forEach(sink -> sink.onBegin(revision));
                openWatch();
                onRenewal.run();
                return;
            } catch (StorageException e) {
                try {
                    Thread.sleep(RETRY_MILLIS);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        if (watch != null) {
            watch.close();
        }
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
