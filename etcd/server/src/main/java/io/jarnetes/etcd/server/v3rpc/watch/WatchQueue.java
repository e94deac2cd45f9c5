package io.jarnetes.etcd.server.v3rpc.watch;

import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.storage.mvcc.kv.Event;
import io.jarnetes.etcd.storage.mvcc.watch.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The responses that wait to be sent on one watch stream. Any thread may add, one thread takes. If
 * many are waiting, successive responses for the same watcher are merged, because each message
 * costs more than the events in it. Watchers that catch up also get several revisions in one
 * response.
 */
final class WatchQueue {
    /** How many responses may wait for a slow client before the store has to keep further ones. */
    static final int MOST = 1024;

    /**
     * From how many waiting responses on they are merged. With fewer, each change is sent as soon
     * as possible.
     */
    static final int CROWD = 16;

    /** The largest size of keys and values in a merged response. */
    static final long MERGED_BYTES = 64 << 10;

    /** This much may always wait, so that small events pass while memory is short. */
    private static final long LEAST_BYTES = 2 << 10;

    /** More only waits if it is a single response. */
    private static final long MOST_BYTES =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 64);

    private final Share share;
    private final BooleanSupplier clientReads;
    private final AtomicLong heldBytes = new AtomicLong();
    private final Queue<WatchResponse> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();

    /**
     * Whether the session may still be encoding the last response that it took. Until then, even a
     * client that never reads looks ready, and its backlog would get the memory kept for others.
     */
    private volatile boolean draining;

    WatchQueue(Share share, BooleanSupplier clientReads) {
        this.share = share;
        this.clientReads = clientReads;
    }

    /** Adds a response; returns false if the queue is full or memory is short. */
    boolean offer(WatchResponse response) {
        if (size.get() >= MOST || !takeMemory(cost(response))) {
            return false;
        }
        size.incrementAndGet();
        queue.add(response);
        return true;
    }

    /** The events of one revision must pass, however many they are. */
    private long cost(WatchResponse response) {
        return Math.min(response.bytes(), share.limitBytes() / 4);
    }

    private boolean takeMemory(long bytes) {
        long sum = heldBytes.get() + bytes;
        if (sum <= LEAST_BYTES) {
            share.add(bytes);
        } else if (isIdle()
                ? !share.tryReserve(bytes)
                : sum > MOST_BYTES || !share.trySpare(bytes)) {
            return false;
        }
        heldBytes.addAndGet(bytes);
        return true;
    }

    /** Whether a response would be sent at once. */
    boolean isIdle() {
        return size.get() == 0 && !draining && clientReads.getAsBoolean();
    }

    /**
     * The next response, merged with the following ones if many are waiting; null if there is none.
     */
    @Nullable WatchResponse poll() {
        boolean crowd = size.get() >= CROWD;
        WatchResponse first = queue.poll();
        draining = first != null;
        if (first == null) {
            return null;
        }
        taken(first);
        return crowd && hasEvents(first) ? merged(first) : first;
    }

    private WatchResponse merged(WatchResponse first) {
        List<Event> events = new ArrayList<>(first.events());
        WatchResponse last = first;
        long bytes = bytes(first);
        for (WatchResponse next = queue.peek();
                next != null && next.watchId() == first.watchId() && hasEvents(next);
                next = queue.peek()) {
            bytes += bytes(next);
            if (bytes > MERGED_BYTES) {
                break;
            }
            queue.remove();
            taken(next);
            events.addAll(next.events());
            last = next;
        }
        return last == first
                ? first
                : new WatchResponse(first.watchId(), List.copyOf(events), last.revision(), 0);
    }

    private void taken(WatchResponse response) {
        long bytes = cost(response);
        size.decrementAndGet();
        heldBytes.addAndGet(-bytes);
        share.add(-bytes);
    }

    private static boolean hasEvents(WatchResponse response) {
        return response.compactRevision() == 0 && !response.events().isEmpty();
    }

    private static long bytes(WatchResponse response) {
        long bytes = 0;
        for (Event event : response.events()) {
            bytes += event.kv().key().length + event.kv().value().length;
        }
        return bytes;
    }

    void clear() {
        queue.clear();
    }
}
