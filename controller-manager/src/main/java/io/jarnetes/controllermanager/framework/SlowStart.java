package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an action in batches of 1, 2, 4, 8, ..., each in parallel, and stops after the first
 * batch with a failure. So if a quota refuses the first pod, there aren't a thousand more requests.
 */
public final class SlowStart {

    /** A client sends only 16 requests at a time, and a Job may have 100,000 pods to delete. */
    static final int MAX_THREADS = 32;

    private SlowStart() {}

    /**
     * @throws ApiException the first failure
     */
    public static void run(int count, Runnable action) {
        int left = count;
        for (int batch = Math.min(1, left); batch > 0; batch = Math.min(2 * batch, left)) {
            if (batch == 1) {
                action.run();
            } else {
                all(Collections.nCopies(batch, action));
            }
            left -= batch;
        }
    }

    /**
     * Runs all tasks in parallel, and waits for them. Any other exception comes before an {@link
     * ApiException}.
     *
     * @throws ApiException the first failure
     */
    public static void all(List<Runnable> tasks) {
        AtomicReference<@Nullable ApiException> failure = new AtomicReference<>();
        AtomicReference<@Nullable Throwable> unexpected = new AtomicReference<>();
        Semaphore threads = new Semaphore(MAX_THREADS);
        for (Runnable task : tasks) {
            await(threads, 1);
            Thread.ofVirtual()
                    .start(() -> {
                        try {
                            task.run();
                        } catch (ApiException e) {
                            failure.compareAndSet(null, e);
                        } catch (RuntimeException | Error e) {
                            unexpected.compareAndSet(null, e);
                        } finally {
                            threads.release();
                        }
                    });
        }
        await(threads, MAX_THREADS);
        switch (unexpected.get()) {
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case null, default -> {
                // No task failed with anything but an ApiException.
            }
        }
        ApiException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private static void await(Semaphore threads, int count) {
        try {
            threads.acquire(count);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new io.jarnetes.kubeclient.StoppedException();
        }
    }
}
