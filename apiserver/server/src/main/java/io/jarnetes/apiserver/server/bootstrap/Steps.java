package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.storage.UnreadableValueException;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Rhythm;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Runs the steps of the bootstrap, each on its own thread, and tries those again that fail. {@link
 * Hooks} show which of them are done.
 */
final class Steps implements AutoCloseable {

    private static final Duration RETRY = Duration.ofMillis(250);

    private final Hooks hooks;
    private final Supervisor supervisor;
    private final Log log;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> made = new CompletableFuture<>();

    /** Steps to wait for; one more until all have begun. */
    private final AtomicInteger unmade = new AtomicInteger(1);

    private volatile boolean closed;

    Steps(Hooks hooks, Supervisor supervisor, Log log) {
        this.hooks = hooks;
        this.supervisor = supervisor;
        this.log = log;
    }

    /** To be called after the last {@link #once}. */
    void allBegun() {
        ended();
    }

    /** Notes that a step is done. Work that isn't urgent starts after the last one. */
    private void ended() {
        if (unmade.decrementAndGet() == 0) {
            made.complete(null);
        }
    }

    /** Runs a step until it succeeds. */
    void once(String name, String hook, Runnable task) {
        unmade.incrementAndGet();
        thread(
                name,
                () -> {
                    untilDone(name, hook, task);
                    ended();
                });
    }

    /** Runs a task until it succeeds, without holding back {@link #afterwards}. */
    void aside(String name, Runnable task) {
        thread(name, () -> untilDone(name, "", task));
    }

    /**
     * Runs a task for which nothing waits, some time after all steps are done, so that it doesn't
     * slow down the start of others.
     */
    void afterwards(String name, Duration later, Runnable task) {
        made.thenRun(() ->
                thread(
                        name,
                        () -> {
                            if (sleep(later)) {
                                untilDone(name, "", task);
                            }
                        }));
    }

    /** Runs a step until it succeeds, and then repeats it in the {@link Rhythm} of its period. */
    void loop(String name, String hook, Duration period, Runnable task) {
        thread(name, () -> inRhythm(name, hook, period, task));
    }

    /** As {@link #loop}, for something that expires: its thread doesn't wait for a carrier. */
    void renew(String name, String hook, Duration period, Runnable task) {
        thread(Thread.ofPlatform().daemon(), name, () -> inRhythm(name, hook, period, task));
    }

    private void inRhythm(String name, String hook, Duration period, Runnable task) {
        untilDone(name, hook, task);
        repeat(name, hook, () -> sleep(Rhythm.untilNext(period)), task);
    }

    /**
     * Repeats a task for which nothing waits.
     *
     * @param due waits until the task is due; false to end
     */
    void whenever(String name, BooleanSupplier due, Runnable task) {
        thread(name, () -> repeat(name, "", due, task));
    }

    private void repeat(String name, String hook, BooleanSupplier due, Runnable task) {
        while (!closed && due.getAsBoolean()) {
            untilDone(name, hook, task);
        }
    }

    private void thread(String name, Runnable task) {
        thread(Thread.ofVirtual(), name, task);
    }

    private void thread(Thread.Builder kind, String name, Runnable task) {
        Thread thread =
                kind.name("bootstrap-" + name)
                        .unstarted(
                                supervisor.vital(() -> {
                                    try {
                                        task.run();
                                    } finally {
                                        threads.remove(Thread.currentThread());
                                    }
                                }));
        threads.add(thread);
        if (!closed) {
            thread.start();
        }
    }

    private void untilDone(String name, String hook, Runnable task) {
        boolean logged = false;
        while (!closed) {
            try {
                task.run();
                hooks.finish(hook);
                return;
            } catch (ApiException | StorageException e) {
                if (UnreadableValueException.in(e).isPresent()) {
                    // A value in etcd is invalid, and only a person can repair it. The server is
                    // more useful if it starts anyway.
                    log.error(
                            "skipped a bootstrap step, because a value in etcd can't be read",
                            "step",
                            name,
                            "err",
                            e.getMessage());
                    hooks.finish(hook);
                    return;
                }
                if (!logged) {
                    log.warn("bootstrap step failed, retrying", "step", name, "err", e);
                }
                logged = true;
            } catch (RuntimeException e) {
                if (closed) {
                    return;
                }
                if (!logged) {
                    log.error("bootstrap step failed, retrying", "step", name, "err", e);
                }
                logged = true;
            }
            if (!sleep(RETRY)) {
                return;
            }
        }
    }

    /** False if the thread was interrupted, because the server stops. */
    static boolean sleep(Duration duration) {
        try {
            Thread.sleep(duration);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Interrupts all steps; doesn't wait for them. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
