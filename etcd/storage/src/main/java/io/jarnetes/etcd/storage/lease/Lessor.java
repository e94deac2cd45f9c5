package io.jarnetes.etcd.storage.lease;

import io.jarnetes.etcd.storage.backend.Backend;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leases, the keys attached to them and, on the leader, their expiry. Only the apply thread
 * grants, revokes, checkpoints and attaches; any thread may call the other methods.
 */
public final class Lessor {
    /** The longest time to live, in seconds. */
    public static final long MAX_LEASE_TTL_SECONDS = 9_000_000_000L;

    /** How many leases {@link #expired} should return in one second; the same as upstream. */
    public static final int LEASE_REVOKE_RATE = 1000;

    private static final long EXPIRED_RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * A checkpoint that the primary wants replicated.
     *
     * @param id the lease
     * @param remainingTtlSeconds its remaining time to live
     */
    public record Checkpoint(long id, long remainingTtlSeconds) {}

    private final LessorConfig config;
    private final long startNanos;
    private final Map<Long, LeaseState> leases = new HashMap<>();
    // Each Event of Kubernetes is here. A hash map would need a wrapper for each key, and never
    // shrinks.
    private final NavigableMap<byte[], LeaseState> byKey = new TreeMap<>(Arrays::compareUnsigned);
    private final TimedQueue expiries = new TimedQueue();
    private final TimedQueue checkpoints = new TimedQueue();
    private Backend backend;
    private boolean primary;

    private Lessor(Backend backend, LessorConfig config) {
        this.backend = backend;
        this.config = config;
        this.startNanos = config.nanoTime().getAsLong();
        load();
    }

    /**
     * Opens the lessor on a backend and reads the leases in it; keys are attached when the store
     * opens.
     */
    public static Lessor open(Backend backend, LessorConfig config) {
        return new Lessor(backend, config);
    }

    /**
     * Opens a lessor without checkpoints.
     *
     * @param minTtlSeconds the smallest time to live; shorter requests are raised to it
     * @param nanoTime a clock like {@link System#nanoTime}
     */
    public static Lessor open(Backend backend, long minTtlSeconds, LongSupplier nanoTime) {
        return open(backend, new LessorConfig(minTtlSeconds, 0, () -> true, nanoTime));
    }

    private void load() {
        leases.clear();
        byKey.clear();
        expiries.clear();
        checkpoints.clear();
        for (LeaseState lease : LeaseBucket.load(backend, config.minTtlSeconds())) {
            leases.put(lease.id, lease);
        }
    }

    /**
     * Replaces everything with the contents of {@code newBackend}, after a snapshot from the
     * leader.
     */
    public synchronized void restore(Backend newBackend) {
        leases.values().forEach(LeaseState::settle);
        backend = newBackend;
        load();
    }

    private long now() {
        return config.nanoTime().getAsLong() - startNanos;
    }

    /**
     * Grants a lease.
     *
     * @return the granted time to live, in seconds
     * @throws LeaseException {@code NOT_FOUND} for id 0, {@code EXISTS}, {@code TTL_TOO_LARGE}
     */
    public synchronized long grant(long id, long ttlSeconds) {
        if (id == 0) {
            throw new LeaseException(LeaseException.Code.NOT_FOUND);
        }
        if (ttlSeconds > MAX_LEASE_TTL_SECONDS) {
            throw new LeaseException(LeaseException.Code.TTL_TOO_LARGE);
        }
        if (leases.containsKey(id)) {
            throw new LeaseException(LeaseException.Code.EXISTS);
        }
        LeaseState lease = new LeaseState(id, Math.max(ttlSeconds, config.minTtlSeconds()), 0);
        leases.put(id, lease);
        LeaseBucket.save(backend, lease);
        if (primary) {
            refresh(lease, 0);
            scheduleCheckpoint(lease);
        }
        return lease.ttlSeconds;
    }

    private void refresh(LeaseState lease, long extendNanos) {
        long lifeNanos = TimeUnit.SECONDS.toNanos(lease.secondsToLive());
        lease.expiry = saturatedSum(now(), saturatedSum(lifeNanos, extendNanos));
        expiries.set(lease.id, lease.expiry);
    }

    private static long saturatedSum(long a, long b) {
        long sum = a + b;
        // Both numbers are positive, so a negative sum is an overflow. FOREVER itself is reserved
        // for leases that never expire.
        return sum < 0 || sum == LeaseState.FOREVER ? LeaseState.FOREVER - 1 : sum;
    }

    private void scheduleCheckpoint(LeaseState lease) {
        long interval = config.checkpointIntervalSeconds();
        if (interval > 0 && lease.secondsToLive() > interval) {
            checkpoints.set(lease.id, now() + TimeUnit.SECONDS.toNanos(interval));
        }
    }

    /**
     * Removes a lease and, through {@code deleter}, its keys, in key order and in one revision.
     *
     * @throws LeaseException {@code NOT_FOUND}
     */
    public void revoke(long id, RangeDeleter deleter) {
        List<byte[]> keys;
        synchronized (this) {
            keys = List.copyOf(known(id).keys);
        }
        // Deleting the keys also detaches them, which calls back into this lessor. The store must
        // not be called while holding this lock.
        deleter.delete(keys);
        synchronized (this) {
            LeaseState lease = leases.remove(id);
            expiries.remove(id);
            checkpoints.remove(id);
            // This goes into the same commit as the deletion of the keys, because the backend
            // freezes batches only between two entries.
            LeaseBucket.delete(backend, id);
            if (lease != null) {
                lease.keys.forEach(key -> byKey.remove(key));
                lease.settle();
            }
        }
    }

    private LeaseState known(long id) {
        LeaseState lease = leases.get(id);
        if (lease == null) {
            throw new LeaseException(LeaseException.Code.NOT_FOUND);
        }
        return lease;
    }

    /**
     * Stores the remaining time that the primary has checkpointed for a lease; ignores an unknown
     * lease.
     */
    public synchronized void checkpoint(long id, long remainingTtlSeconds) {
        LeaseState lease = leases.get(id);
        if (lease == null) {
            return;
        }
        lease.remainingTtlSeconds = remainingTtlSeconds;
        if (config.persistCheckpoints().getAsBoolean()) {
            LeaseBucket.save(backend, lease);
        }
        if (primary) {
            scheduleCheckpoint(lease);
        }
    }

    /**
     * Renews a lease on the primary. An expired lease can't be renewed: wait for {@link #settled}
     * and try again, which then fails with the final reason.
     *
     * @return the lease's time to live in seconds
     * @throws LeaseException {@code NOT_PRIMARY}, {@code NOT_FOUND}, {@code EXPIRED}
     */
    public synchronized long renew(long id) {
        if (!primary) {
            throw new LeaseException(LeaseException.Code.NOT_PRIMARY);
        }
        LeaseState lease = known(id);
        if (lease.expiry <= now()) {
            throw new LeaseException(LeaseException.Code.EXPIRED);
        }
        refresh(lease, 0);
        return lease.ttlSeconds;
    }

    /** Completes when an expired lease is revoked, or when this member is no longer the primary. */
    public synchronized CompletableFuture<Void> settled(long id) {
        LeaseState lease = leases.get(id);
        if (!primary || lease == null || lease.expiry > now()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> future = lease.settled;
        if (future == null) {
            future = new CompletableFuture<>();
            lease.settled = future;
        }
        return future.copy();
    }

    /** Whether renewing this lease needs a replicated checkpoint of 0 first. */
    public synchronized boolean renewNeedsCheckpoint(long id) {
        LeaseState lease = leases.get(id);
        return lease != null
                && config.checkpointIntervalSeconds() > 0
                && lease.remainingTtlSeconds > 0;
    }

    /**
     * Attaches a key to a lease and detaches it from its previous one; lease 0 only detaches it.
     *
     * @throws LeaseException {@code NOT_FOUND}
     */
    public synchronized void attach(long id, byte[] key) {
        if (id == 0) {
            detach(key);
            return;
        }
        LeaseState lease = known(id);
        LeaseState before = byKey.put(key, lease);
        if (before != lease) {
            if (before != null) {
                before.keys.remove(key);
            }
            lease.keys.add(key);
        }
    }

    private void detach(byte[] key) {

        LeaseState before = byKey.remove(key);
        if (before != null) {
            before.keys.remove(key);
        }
    }

    /** The lease that a key is attached to, or 0. */
    public synchronized long leaseOf(byte[] key) {
        LeaseState lease = byKey.get(key);
        return lease == null ? 0 : lease.id;
    }

    /** A lease with its keys, or null. */
    public synchronized @Nullable Lease lookup(long id) {
        LeaseState lease = leases.get(id);
        if (lease == null) {
            return null;
        }
        long remaining =
                lease.expiry == LeaseState.FOREVER
                        ? lease.ttlSeconds
                        : TimeUnit.NANOSECONDS.toSeconds(lease.expiry - now());
        return new Lease(id, lease.ttlSeconds, remaining, List.copyOf(lease.keys));
    }

    /** Whether the lease is there; cheaper than {@link #lookup}. */
    public synchronized boolean exists(long id) {
        return leases.containsKey(id);
    }

    /** The ids of all leases, ordered by expiry. */
    public synchronized List<Long> leases() {
        return leases.values().stream()
                .sorted(LeaseState.BY_EXPIRY)
                .map(lease -> lease.id)
                .toList();
    }

    /**
     * Makes this member the primary: all leases start their remaining time again, extended by
     * {@code extendNanos}.
     */
    public synchronized void promote(long extendNanos) {
        primary = true;
        for (LeaseState lease : leases.values()) {
            refresh(lease, extendNanos);
            scheduleCheckpoint(lease);
        }
        if (leases.size() >= LEASE_REVOKE_RATE) {
            spread(extendNanos);
        }
    }

    /**
     * Spreads out expiries that would come at the same time, so that they use at most three
     * quarters of the revoke rate and don't delay the leases that expire regularly. The algorithm
     * is upstream's.
     */
    private void spread(long extendNanos) {
        List<LeaseState> sorted = new ArrayList<>(leases.values());
        sorted.sort(LeaseState.BY_EXPIRY);
        long second = TimeUnit.SECONDS.toNanos(1);
        long now = now();
        long perSecond = 3L * LEASE_REVOKE_RATE / 4;
        long baseWindow = sorted.getFirst().expiry - now;
        long nextWindow = baseWindow + second;
        long expires = 0;
        for (LeaseState lease : sorted) {
            long remaining = lease.expiry - now;
            if (remaining > nextWindow) {
                baseWindow = remaining;
                nextWindow = baseWindow + second;
                expires = 1;
                continue;
            }
            expires++;
            if (expires > perSecond) {
                double delay = second * ((double) expires / perSecond) - (remaining - baseWindow);
                nextWindow = baseWindow + (long) delay;
                refresh(lease, (long) delay + extendNanos);
                scheduleCheckpoint(lease);
            }
        }
    }

    /** Called when this member is no longer the primary; leases then don't expire here. */
    public synchronized void demote() {
        primary = false;
        expiries.clear();
        checkpoints.clear();
        for (LeaseState lease : leases.values()) {
            lease.expiry = LeaseState.FOREVER;
            lease.settle();
        }
    }

    /** Whether this is the primary. */
    public synchronized boolean isPrimary() {
        return primary;
    }

    /**
     * Returns at most {@code limit} expired leases, for which the leader should propose a
     * revocation. A lease that still exists after 3 s is returned again. Call every 500 ms, with
     * half of {@link #LEASE_REVOKE_RATE}.
     */
    public synchronized List<Long> expired(int limit) {
        List<Long> found = new ArrayList<>();
        if (!primary) {
            return found;
        }
        long now = now();
        while (found.size() < limit) {
            OptionalLong id = expiries.poll(now);
            if (id.isEmpty()) {
                break;
            }
            expiries.set(id.getAsLong(), now + EXPIRED_RETRY_NANOS);
            found.add(id.getAsLong());
        }
        return found;
    }

    /** Returns at most {@code limit} due checkpoints for the leader to propose. */
    public synchronized List<Checkpoint> dueCheckpoints(int limit) {
        List<Checkpoint> due = new ArrayList<>();
        long now = now();
        while (primary && due.size() < limit) {
            OptionalLong id = checkpoints.poll(now);
            if (id.isEmpty()) {
                break;
            }
            LeaseState lease = leases.get(id.getAsLong());
            if (lease == null || lease.expiry <= now) {
                continue;
            }
            long remaining = Math.ceilDiv(lease.expiry - now, TimeUnit.SECONDS.toNanos(1));
            if (remaining < lease.ttlSeconds) {
                due.add(new Checkpoint(lease.id, remaining));
            }
        }
        return due;
    }
}
