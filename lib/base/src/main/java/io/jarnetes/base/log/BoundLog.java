package io.jarnetes.base.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Puts the same pairs before those of every line. */
final class BoundLog implements Log {
    private final Log log;
    private final @Nullable Object[] bound;

    BoundLog(Log log, @Nullable Object[] bound) {
        this.log = log;
        this.bound = bound;
    }

    @Override
    public void log(Level level, String message, @Nullable Object... pairs) {
        @Nullable Object[] all = Arrays.copyOf(bound, bound.length + pairs.length);
        System.arraycopy(pairs, 0, all, bound.length, pairs.length);
        log.log(level, message, all);
    }

    @Override
    public boolean enabled(Level level) {
        return log.enabled(level);
    }
}
