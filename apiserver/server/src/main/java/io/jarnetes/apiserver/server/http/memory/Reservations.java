package io.jarnetes.apiserver.server.http.memory;

import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.net.server.ResponseClosedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
    private final Map<Holder, Long> holders = new ConcurrentHashMap<>();
    private long usedBytes;

    Reservations(long limitBytes, Duration maxWait) {
        this.limitBytes = limitBytes;
        this.maxWait = maxWait;
    }

    /**
     * Waits for room. A request that needs more than the limit is served too, but only one at a
     * time, and it leaves a quarter to the others.
     *
     * @throws ApiException 429 if there is no room in time
     * @throws ResponseClosedException if the client leaves meanwhile
     */
    public void reserve(Holder holder, long bytes) {
        long start = System.nanoTime();
        while (!takeOrWait(holder, Math.min(bytes, limitBytes / 4 * 3))) {
            if (holder.closed()) {
                throw new ResponseClosedException("the client closed the connection");
            }
            if (System.nanoTime() - start > maxWait.toNanos()) {
                throw ApiException.tooManyRequests(
                        "the server's memory for large requests is in use, please try again later",
                        1);
            }
            holders.keySet().stream()
                    .filter(each -> each.stalledNanos() > MAX_STALL.toNanos())
                    .forEach(Holder::cancel);
        }
    }

    private synchronized boolean takeOrWait(Holder holder, long bytes) {
        if (usedBytes + bytes <= limitBytes) {
            usedBytes += bytes;
            holders.merge(holder, bytes, Long::sum);
            return true;
        }
        try {
            wait(LOOK_MILLIS);
            return false;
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
