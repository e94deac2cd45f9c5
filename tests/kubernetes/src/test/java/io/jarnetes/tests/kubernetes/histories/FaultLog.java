package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first line that shows a bug, which a program would only log and try again: an exception
 * that isn't the API server's answer, or a request that RBAC forbids.
 */
final class FaultLog implements Log {
    private final AtomicReference<@Nullable AssertionError> first = new AtomicReference<>();

    @Override
    public void log(Level level, String message, @Nullable Object... keysAndValues) {
        if (!enabled(level)) {
            return;
        }
        String line = message + " " + Arrays.toString(keysAndValues);
        for (Object value : keysAndValues) {
            if (value instanceof Throwable cause && !(cause instanceof ApiException)) {
                first.compareAndSet(null, new AssertionError(line, cause));
            }
        }
        if (line.contains("is forbidden: User ")) {
            first.compareAndSet(null, new AssertionError(line));
        }
    }

    @Override
    public boolean enabled(Level level) {
        return level.compareTo(Level.WARN) >= 0;
    }

    /** Throws the fault, if there was one since the last call. */
    void check() {
        AssertionError fault = first.getAndSet(null);
        if (fault != null) {
            throw fault;
        }
    }
}
