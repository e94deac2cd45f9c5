package io.jarnetes.etcd.server.budget;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The memory that the clients of one process may occupy together.
 *
 * <p>What can be refused, such as a large request or response, is refused at the limit. What is in
 * memory already is only counted; a quarter above the limit, the connection that holds most is
 * closed. Clients that hold little may use that last quarter, so they are served meanwhile.
 */
public final class MemoryBudget {
    /** How long a connection may hold much while others are refused. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private final long limit;
    private final LongSupplier nanoClock;
    private final AtomicLong used = new AtomicLong();

    /** What evicted connections still hold, until their event loops have closed them. */
    private final AtomicLong leaving = new AtomicLong();

    private final Set<ConnectionShare> connections = ConcurrentHashMap.newKeySet();

    public MemoryBudget(long limitBytes, LongSupplier nanoClock) {
        this.limit = limitBytes;
        this.nanoClock = nanoClock;
    }

    /** A third of the heap. */
    public static MemoryBudget ofHeap() {
        return new MemoryBudget(Runtime.getRuntime().maxMemory() / 3, System::nanoTime);
    }

    /**
     * @param disconnect closes the connection, and is given the bytes that it held; called on any
     *     thread, and must not block
     */
    public ConnectionShare connect(LongConsumer disconnect) {
        ConnectionShare connection = new ConnectionShare(this, disconnect);
        connections.add(connection);
        return connection;
    }

    public long usedBytes() {
        return used.get();
    }

    long limit() {
        return limit;
    }

    long now() {
        return nanoClock.getAsLong();
    }

    void count(long bytes) {
        used.addAndGet(bytes);
    }

    /** Counts the bytes only if the sum stays within the ceiling. */
    boolean countWithin(long bytes, long ceiling) {
        return used.getAndUpdate(sum -> sum + bytes <= ceiling ? sum + bytes : sum) + bytes
                <= ceiling;
    }

    void forget(ConnectionShare connection) {
        connections.remove(connection);
    }

    void countLeaving(long bytes) {
        leaving.addAndGet(bytes);
    }

    /** Closes connections while far too much is used. The caller must hold no share's lock. */
    void enforce(ConnectionShare growing) {
        // An event loop reads from all its connections before it closes any. Meanwhile, evicting
        // others frees nothing, so the connection that is being read has to stop.
        long notFreed = leaving.get();
        if (notFreed > 0 && used.get() + notFreed > limit + limit / 3 && growing.holdsMuch()) {
            growing.evict();
        }
        while (used.get() > limit + limit / 4) {
            evictLargest(connections);
        }
    }

    /** After a refusal, makes room for the next attempt if the shortage doesn't pass by itself. */
    void evictStalled(ConnectionShare refused) {
        long before = now() - PATIENCE.toNanos();
        List<ConnectionShare> stalled =
                connections.stream()
                        .filter(one -> one != refused && one.holdsMuchSince(before))
                        .toList();
        if (stalled.stream().mapToLong(ConnectionShare::bytes).sum() > limit / 4) {
            evictLargest(stalled);
        }
    }

    private static void evictLargest(Collection<ConnectionShare> candidates) {
        candidates.stream()
                .max(Comparator.comparingLong(ConnectionShare::bytes))
                .ifPresent(ConnectionShare::evict);
    }
}
