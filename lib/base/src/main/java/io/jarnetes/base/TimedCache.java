package io.jarnetes.base;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.ExecutionError;
import com.google.common.util.concurrent.UncheckedExecutionException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A cache whose entries expire. When it is full, the least recently used ones are dropped. If
 * several threads need the same missing entry, one loads it and the others wait.
 */
public final class TimedCache<K, V> {

    private static final int SIZE = 8192;

    private final Function<V, Duration> lifetime;
    private final LongSupplier nanos;
    private final Cache<K, Kept<V>> kept = CacheBuilder.newBuilder().maximumSize(SIZE).build();

    private record Kept<V>(V value, long until) {}

    /** Loads a missing entry. */
    @FunctionalInterface
    public interface Loader<V, E extends Exception> {
        V load() throws E;
    }

    /**
     * @param lifetime how long a value is kept; zero to load it again for each call
     * @param nanos the clock, such as {@link System#nanoTime}
     */
    public TimedCache(Function<V, Duration> lifetime, LongSupplier nanos) {
        this.lifetime = lifetime;
        this.nanos = nanos;
    }

    /**
     * The cached value, or a newly loaded one. Failures aren't kept.
     *
     * @throws E when the loader fails, which may have run on another thread
     */
    public <E extends Exception> V get(K key, Class<E> failure, Loader<V, E> loader) throws E {
        // Guava has only one lifetime for all entries.
        Kept<V> old = kept.getIfPresent(key);
        if (old != null && old.until - nanos.getAsLong() <= 0) {
            kept.asMap().remove(key, old);
        }
        try {
            return kept.get(key, () -> keep(loader.load())).value;
        } catch (ExecutionException | UncheckedExecutionException | ExecutionError e) {
            Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
            throw failure.cast(e.getCause());
        }
    }

    private Kept<V> keep(V value) {
        return new Kept<>(value, nanos.getAsLong() + lifetime.apply(value).toNanos());
    }
}
