package io.jarnetes.apiserver.server.storage.etcd;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Leases for objects that expire, shared as upstream does it: one lease serves all objects that are
 * written within a minute, up to a thousand, so that etcd doesn't need a lease for each Event.
 */
public final class EventLeases {

    /** {@code --lease-reuse-duration-seconds} if it isn't set. */
    public static final Duration REUSE = Duration.ofMinutes(1);

    private static final int MAX_OBJECTS = 1_000;

    /** A lease is reused for at most the objects' own time to live, divided by this. */
    private static final int REUSE_DIVISOR = 20;

    private final EtcdKv kv;
    private final long reuseSeconds;
    private final LongSupplier nanoTime;
    private long lease;
    private long expiresAtNanos;
    private int objects;

    /**
     * @param reuse how long a lease serves new objects
     * @param nanoTime a monotonic clock, such as {@link System#nanoTime}
     */
    public EventLeases(EtcdKv kv, Duration reuse, LongSupplier nanoTime) {
        this.kv = kv;
        this.reuseSeconds = reuse.toSeconds();
        this.nanoTime = nanoTime;
    }

    /** A lease that lasts at least {@code ttlSeconds} from now; 0 for 0. */
    public long lease(long ttlSeconds) {
        // Every write comes here, and must not wait for the lock while an event's lease is granted.
        return ttlSeconds <= 0 ? 0 : shared(ttlSeconds);
    }

    private synchronized long shared(long ttlSeconds) {
        long now = nanoTime.getAsLong();
        long reuse = Math.min(reuseSeconds, ttlSeconds / REUSE_DIVISOR);
        long spareNanos = expiresAtNanos - now - TimeUnit.SECONDS.toNanos(ttlSeconds);
        boolean fits = spareNanos > 0 && spareNanos <= TimeUnit.SECONDS.toNanos(reuse);
        if (lease != 0 && fits && objects < MAX_OBJECTS) {
            objects++;
            return lease;
        }
        long ttl = ttlSeconds + reuse;
        lease = kv.grant(ttl);
        expiresAtNanos = now + TimeUnit.SECONDS.toNanos(ttl);
        objects = 1;
        return lease;
    }
}
