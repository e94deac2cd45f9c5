package io.jarnetes.console;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of slow work that is done only when a tab asks, and once for all tabs. */
public final class SharedResult<T> {

    private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

    private final Supplier<T> work;
    private final LongSupplier nanos;
    private @Nullable T last;
    private long staleAtNanos;

    /**
     * @param nanos a monotonic clock
     */
    public SharedResult(Supplier<T> work, LongSupplier nanos) {
        this.work = work;
        this.nanos = nanos;
    }

    /** Makes the next call do the work again. */
    synchronized void forgetIf(Predicate<T> outdated) {
        if (last != null && outdated.test(last)) {
            last = null;
        }
    }

    public synchronized T get() {
        if (last == null || nanos.getAsLong() - staleAtNanos >= 0) {
            last = work.get();
            staleAtNanos = nanos.getAsLong() + FRESH_NANOS;
        }
        return last;
    }
}
