package io.jarnetes.apiserver.server.storage;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes of past events that the caches keep. A limit on their number isn't enough: a few
 * hundred updates of one large ConfigMap would fill a small heap.
 */
final class EventBudget {

    /** What a resource may keep even while others have used up the budget. */
    private static final long RESERVED_BYTES = 1 << 20;

    private final long totalBytes;
    private final AtomicLong used = new AtomicLong();

    EventBudget(long totalBytes) {
        this.totalBytes = totalBytes;
    }

    /** An event that was sent takes about three times its size, because its encodings are kept. */
    static EventBudget ofHeap() {
        return new EventBudget(Runtime.getRuntime().maxMemory() / 12);
    }

    /** The limit for one resource's history, and for the events that wait for one reader. */
    long shareBytes() {
        return totalBytes / 2;
    }

    /** Counts bytes that a history has taken, or given back if they are negative. */
    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /**
     * Whether a history of this size must drop its oldest event. Short histories may overdraw the
     * budget, because long ones keep their bytes for as long as their resources are idle.
     */
    boolean isExceededBy(long bytes) {
        long limit = bytes > totalBytes / 8 ? totalBytes : totalBytes + totalBytes / 4;
        return bytes > shareBytes() || (bytes > RESERVED_BYTES && used.get() > limit);
    }
}
