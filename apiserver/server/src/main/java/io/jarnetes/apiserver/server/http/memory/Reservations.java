package io.jarnetes.apiserver.server.http.memory;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.net.server.ResponseClosedException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * Memory that requests reserve before they allocate it. A request that finds no room waits, and
 * meanwhile cancels those whose clients have stopped sending or reading.
 */
public final class Reservations {

    static final Duration MAX_WAIT = Duration.ofSeconds(15);
    static final Duration MAX_STALL = Duration.ofSeconds(5);
    private static final long LOOK_MILLIS = 250;

    private final long limitBytes;
    private final Duration maxWait;
    private final IntSupplier factor;
    private final Map<Holder, Long> holders = new ConcurrentHashMap<>();
    private long usedBytes;

    Reservations(long limitBytes, Duration maxWait) {
        this(limitBytes, maxWait, () -> 1);
    }

    /**
     * @param factor how many times a new reservation counts at the moment
     */
    Reservations(long limitBytes, Duration maxWait, IntSupplier factor) {
        this.factor = factor;
        this.limitBytes = limitBytes;
        this.maxWait = maxWait;
    }

    /**
     * Waits for room. A request that needs more than the limit is served too, but only one at a
     * time, and it leaves a quarter to the others. A second reservation replaces the first, so that
     * no request waits for itself, or for another that waits for it.
     *
     * @throws ApiException 429 if there is no room in time
     * @throws ResponseClosedException if the client leaves meanwhile
     */
    public void reserve(Holder holder, long bytes) {
        release(holder);
        Set<Holder> stalled = Set.of();
        // Time is counted in looks, so that a pause of the whole process refuses nobody.
        for (long looks = 1; !takeSoon(holder, counted(bytes)); looks++) {
            if (holder.closed()) {
                throw new ResponseClosedException("the client closed the connection");
            }
            if (looks * LOOK_MILLIS >= maxWait.toMillis()) {
                throw ApiException.tooManyRequests(
                        "the server's memory for large requests is in use, please try again later",
                        1);
            }
            stalled = cancelStalled(stalled);
        }
    }

    private long counted(long bytes) {
        return Math.min(bytes * factor.getAsInt(), limitBytes / 4 * 3);
    }

    /**
     * Returns the stalled requests, and cancels those that were so at the last look too. Right
     * after a pause of this process, every client seems stalled.
     */
    private Set<Holder> cancelStalled(Set<Holder> before) {
        Set<Holder> now =
                holders.keySet().stream()
                        .filter(each -> each.stalledNanos() > MAX_STALL.toNanos())
                        .collect(Collectors.toSet());
        now.stream().filter(before::contains).forEach(Holder::cancel);
        return now;
    }

    /** False if there is no room until the next look. */
    private synchronized boolean takeSoon(Holder holder, long bytes) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
        try {
            while (usedBytes + bytes > limitBytes) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            usedBytes += bytes;
            holders.put(holder, bytes);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ResponseClosedException("interrupted while waiting for memory");
        }
    }

    /** Frees what the request has reserved, if anything. */
    public void release(Holder holder) {
        Long bytes = holders.isEmpty() ? null : holders.remove(holder);
        if (bytes != null) {
            synchronized (this) {
                usedBytes -= bytes;
                notifyAll();
            }
        }
    }
}
