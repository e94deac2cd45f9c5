package io.jarnetes.tests.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for conditions, never longer than a bound. A condition that throws doesn't hold yet. */
public final class Eventually {
    private static final Duration BOUND = Duration.ofSeconds(90);
    private static final Duration PAUSE = Duration.ofMillis(10);

    private Eventually() {}

    /**
     * Returns when the condition holds.
     *
     * @throws AssertionError naming {@code what}, with what the condition threw last, after 90 s
     */
    public static void until(String what, Callable<Boolean> condition) {
        until(what, BOUND, PAUSE, condition);
    }

    /** Returns the result of the first call that doesn't throw. */
    public static <T> T value(String what, Callable<T> call) {
        List<T> result = new ArrayList<>();
        until(what, () -> result.add(call.call()));
        return result.getFirst();
    }

    /**
     * Like {@link #until(String, Callable)}, with another bound, and another pause between two
     * looks.
     */
    public static void until(
            String what, Duration bound, Duration pause, Callable<Boolean> condition) {
        long deadline = System.nanoTime() + bound.toNanos();
        Throwable last = null;
        while (true) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception | AssertionError e) {
                last = e;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "timed out after " + bound.toSeconds() + " s, waiting for " + what, last);
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }
}
