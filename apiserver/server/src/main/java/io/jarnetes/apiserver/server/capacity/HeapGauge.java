package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.base.BargingLock;
import io.jarnetes.base.Heap;
import java.util.function.LongSupplier;

/**
 * Finds out how full the heap is. Only a full collection can tell live objects from garbage, and it
 * stops the process. So the gauge forces one only while the cheap figures stay above the limit, and
 * then only after a rest, or when the stored objects have changed by a step. The rest lets the
 * collector clear the doubt by itself, and the step catches both a fast writer and a clean-up.
 */
final class HeapGauge {
    enum Level {
        ROOM,
        /** Three quarters are live. The rest is for requests, deletions and a restart. */
        FULL,
        /** Seven eighths are live. */
        EXHAUSTED
    }

    /** The pause between forced collections is over ten times as long as one of them takes. */
    private static final long REST_NANOS_PER_MEBIBYTE = 25_000_000;

    private final Heap heap;
    private final LongSupplier weight;
    private final LongSupplier nanos;
    private final long stepBytes;
    private final long exhaustedBytes;
    private final long restNanos;
    private final BargingLock lock = new BargingLock();

    /** Whether the cheap figures have been above the limit ever since the mark. */
    private volatile boolean marked;

    private long markNanos;
    private long markWeight;

    /** Doubles while deletions free too little: a deleted collection is held until its answer. */
    private long cleanUpBytes;

    private volatile Level level = Level.ROOM;
    private volatile long liveBytes;
    private volatile long fullBytes;

    /**
     * @param weight {@link Stored#weightBytes} of all objects
     */
    HeapGauge(Heap heap, LongSupplier weight, LongSupplier nanos) {
        this.heap = heap;
        this.weight = weight;
        this.nanos = nanos;
        long usable = heap.usableBytes();
        this.stepBytes = usable / 16;
        this.fullBytes = 12 * stepBytes;
        this.exhaustedBytes = 14 * stepBytes;
        this.restNanos = Heap.mebibytes(usable) * REST_NANOS_PER_MEBIBYTE;
    }

    /** Lowers the limit, to half of the heap at most, so that this growth won't exhaust it. */
    void expect(long growthBytes) {
        fullBytes = Math.clamp(exhaustedBytes - growthBytes, 8 * stepBytes, 12 * stepBytes);
    }

    /** The last result. Never waits. */
    Level level() {
        return level;
    }

    /** What the last forced collection has left. */
    long liveBytes() {
        return liveBytes;
    }

    /** The level for somebody who waits for room. */
    Level ask() {
        return look(true);
    }

    /** Like {@link #ask}, but leaves a full heap alone while nothing changes. */
    Level follow() {
        return look(level == Level.ROOM);
    }

    private Level look(boolean again) {
        if (marked || heap.mayHold(fullBytes)) {
            lock.run(() -> update(again));
        }
        return level;
    }

    private void update(boolean again) {
        long stored = weight.getAsLong();
        if (levelOf(heap.survivedBytes(), stored) == Level.ROOM) {
            level = Level.ROOM;
            marked = false;
            return;
        }
        if (!marked) {
            cleanUpBytes = stepBytes;
            mark(stored);
        }
        boolean cleaned = markWeight - stored >= cleanUpBytes;
        if (cleaned
                || stored - markWeight >= stepBytes
                || (again && nanos.getAsLong() - markNanos >= restNanos)
                || (level != Level.EXHAUSTED && heap.leftBytes() >= exhaustedBytes)) {
            cleanUpBytes = cleaned ? 2 * cleanUpBytes : stepBytes;
            heap.collect();
            liveBytes = heap.leftBytes();
            level = levelOf(liveBytes, stored);
            mark(stored);
        }
    }

    private void mark(long stored) {
        marked = true;
        markNanos = nanos.getAsLong();
        markWeight = stored;
    }

    private Level levelOf(long bytes, long stored) {
        if (bytes >= exhaustedBytes) {
            return Level.EXHAUSTED;
        }
        // In a tiny heap, or in that of a program which embeds us, a few objects aren't the cause,
        // and need no reserve for their deletion.
        if (stored < 2 * stepBytes) {
            return Level.ROOM;
        }
        // The gap keeps a full cluster from opening and closing with every request in progress.
        long limit = level == Level.ROOM ? fullBytes : fullBytes - stepBytes;
        return bytes >= limit ? Level.FULL : Level.ROOM;
    }
}
