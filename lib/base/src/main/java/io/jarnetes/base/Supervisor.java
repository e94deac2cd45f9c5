package io.jarnetes.base;

import io.jarnetes.base.log.Log;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that no long-lived work of a program ends silently. A Java thread that throws is gone
 * while the rest of the process looks healthy, and a timer that throws once never fires again. Go's
 * programs end in such a case, and whoever runs them expects a restart; so every thread, timer and
 * chain of futures that a program needs ends the program here, too.
 *
 * <p>An {@link Error}, such as {@link OutOfMemoryError}, is always fatal: nobody knows what it left
 * half done. An exception is fatal to {@link #vital} work, and costs {@link #periodic} work one
 * round.
 *
 * <p>Safe for use by any thread. Each program has its own supervisor, so that the end of one
 * program doesn't end others in the same process.
 */
public final class Supervisor {
    private final Log log;
    private final Consumer<Throwable> onFatal;
    private final Set<Activity> activities = ConcurrentHashMap.newKeySet();

    /**
     * @param onFatal ends the program, with a message that names the cause; it must not block, and
     *     may be called more than once
     */
    public Supervisor(Log log, Consumer<Throwable> onFatal) {
        this.log = log;
        this.onFatal = onFatal;
    }

    /** A daemon thread, not yet started, that the program can't go on without. */
    public Thread thread(String name, Runnable work) {
        return Thread.ofPlatform().name(name).daemon().unstarted(vital(work));
    }

    /** Work that the program can't go on without: whatever it throws ends the program. */
    public Runnable vital(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                onFatal.accept(e);
            }
        };
    }

    /**
     * Watches over a chain of futures whose result nobody reads: an {@link Error} in it ends the
     * program. Exceptions are left to the chain.
     */
    public void watch(CompletableFuture<?> chain) {
        chain.whenComplete((done, failure) -> check(failure));
    }

    /** Ends the program if this failure is an {@link Error}; the caller handles everything else. */
    public void check(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException e ? e.getCause() : failure;
        if (cause instanceof Error) {
            onFatal.accept(cause);
        }
    }

    /**
     * One round of work that is done again and again. After an exception, which is logged, the next
     * round comes as usual; an error ends the program.
     *
     * @param name what the log calls it
     */
    public Runnable periodic(String name, Runnable work) {
        return vital(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                log.warn("a periodic task failed", "task", name, "error", e);
            }
        });
    }

    /** Adds to the {@link #activities} until {@link #untrack} is called. */
    public void track(Activity activity) {
        activities.add(activity);
    }

    public void untrack(Activity activity) {
        activities.remove(activity);
    }

    /** The program's background work. */
    public List<Activity> activities() {
        return List.copyOf(activities);
    }
}
