package io.jarnetes.apiserver.formats.regexp;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Gives RE2/J enough stack: in compiling and matching, it may recurse for each instruction. */
final class DeepStack {
    private static final int MAX_SIZE_IN_PLACE = 1000;

    /** Address space; only the part that is used takes memory, until the thread ends. */
    private static final long STACK_BYTES = 1024L * Scan.MAX_SIZE;

    /** Static, because it guards the memory of the whole JVM. */
    private static final Semaphore THREADS = new Semaphore(4, true);

    private DeepStack() {}

    /**
     * @param size of the expression
     * @param work may run twice
     */
    static <T> T call(long size, Supplier<T> work) {
        if (size > MAX_SIZE_IN_PLACE) {
            return onOwnThread(work);
        }
        try {
            return work.get();
        } catch (StackOverflowError e) {
            // The caller had little stack left. RE2/J doesn't reuse the state of a failed search.
            return onOwnThread(work);
        }
    }

    private static <T> T onOwnThread(Supplier<T> work) {
        FutureTask<T> task = new FutureTask<>(work::get);
        try {
            THREADS.acquire();
            try {
                Thread.ofPlatform().name("regexp").daemon().stackSize(STACK_BYTES).start(task);
                return task.get();
            } finally {
                THREADS.release();
            }
        } catch (InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            // No RegexpException: that would mark a valid expression as invalid.
            throw new IllegalStateException("interrupted in a regular expression", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RegexpException known
                    ? known
                    : new IllegalStateException("RE2/J failed", e);
        }
    }
}
