package io.jarnetes.base;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A cache whose entries expire. When it is full, the least recently used ones are dropped. If
 * several threads need the same missing entry, one loads it and the others wait.
 */
public final class TimedCache<K, V> {

    private static final int SIZE = 8192;

    private final Function<V, Duration> lifetime;
    private final LongSupplier nanos;
    private final Map<K, Kept<V>> kept =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<K, Kept<V>> eldest) {
                    return size() > SIZE;
                }
            };
    private final Map<K, CompletableFuture<V>> asked = new HashMap<>();

    private record Kept<V>(V value, long until) {}

    /** Loads a missing entry. */
    @FunctionalInterface
    public interface Loader<V, E extends Exception> {
        V load() throws E;
    }

    /**
     * @param lifetime how long a value is kept; zero to return it without keeping it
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
        CompletableFuture<V> mine = new CompletableFuture<>();
        CompletableFuture<V> other;
        synchronized (this) {
            V known = known(key);
            if (known != null) {
                return known;
            }
            other = asked.putIfAbsent(key, mine);
        }
        if (other != null) {
            try {
                return other.join();
            } catch (CompletionException e) {
                if (failure.isInstance(e.getCause())) {
                    throw failure.cast(e.getCause());
                }
                throw e;
            }
        }
        try {
            V value = loader.load();
            synchronized (this) {
                Duration good = lifetime.apply(value);
                if (good.isPositive()) {
                    kept.put(key, new Kept<>(value, nanos.getAsLong() + good.toNanos()));
                }
            }
            mine.complete(value);
            return value;
        } catch (Exception e) {
            mine.completeExceptionally(e);
            throw e;
        } finally {
            synchronized (this) {
                asked.remove(key);
            }
            // After an Error, too, no thread may be left waiting. If the future is complete
            // already, this does nothing.
            mine.completeExceptionally(
                    new IllegalStateException("the thread that was loading the value failed"));
        }
    }

    private @Nullable V known(K key) {
        Kept<V> found = kept.get(key);
        if (found == null) {
            return null;
        }
        if (found.until - nanos.getAsLong() <= 0) {
            kept.remove(key);
            return null;
        }
        return found.value;
    }
}
