package io.jarnetes.etcd.server.budget;

import java.util.function.LongConsumer;

/**
 * What one connection holds of the {@link MemoryBudget}. Its lock also guards its {@link Share}s.
 */
public final class ConnectionShare implements AutoCloseable {
    private static final long MUCH_BYTES = 128 << 10;

    private final MemoryBudget budget;
    private final LongConsumer disconnect;
    private volatile long bytes;
    private volatile long muchSince;
    private volatile boolean closed;

    /** The least that it has held since {@code muchSince}. */
    private long leastBytes;

    /** What it held when it was evicted. */
    private long leavingBytes;

    ConnectionShare(MemoryBudget budget, LongConsumer disconnect) {
        this.budget = budget;
        this.disconnect = disconnect;
    }

    /** Begins to count for a request or a buffer, with this many bytes. */
    public Share open(long firstBytes) {
        Share share = new Share(budget, this);
        share.add(firstBytes);
        return share;
    }

    public boolean isClosed() {
        return closed;
    }

    long bytes() {
        return bytes;
    }

    /**
     * The time starts again when the amount doubles. A client with many watches always holds much,
     * and must not look stalled the moment it gets a large response.
     */
    synchronized void count(long more) {
        long sum = bytes + more;
        leastBytes = Math.min(leastBytes, sum);
        if (sum >= MUCH_BYTES && (leastBytes < MUCH_BYTES || sum > 2 * leastBytes)) {
            muchSince = budget.now();
            leastBytes = sum;
        }
        bytes = sum;
    }

    boolean holdsMuch() {
        return bytes >= MUCH_BYTES;
    }

    boolean holdsMuchSince(long nanos) {
        return holdsMuch() && muchSince - nanos <= 0;
    }

    void evict() {
        long held = release();
        if (held > 0) {
            disconnect.accept(held);
        }
    }

    @Override
    public synchronized void close() {
        release();
        budget.countLeaving(-leavingBytes);
        leavingBytes = 0;
    }

    private synchronized long release() {
        long held = bytes;
        closed = true;
        bytes = 0;
        budget.count(-held);
        budget.countLeaving(held);
        leavingBytes += held;
        budget.forget(this);
        return held;
    }
}
