package io.jarnetes.apiserver.server.http.memory;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What waits for slow clients: bytes that were given to channels, and the arrays that blocked
 * writers have yet to send. Too many of the first slow all writers down to their clients' pace. Too
 * many of the second cancel the writers that have waited longest.
 */
public final class Backlog {

    private final long maxUnsentBytes;
    private final long maxHeldBytes;
    private final AtomicLong unsentBytes = new AtomicLong();
    private final Map<Holder, byte[]> blocked = new LinkedHashMap<>();

    /** Watches share the array of an event, so each array counts once. */
    private final IdentityHashMap<byte[], Integer> uses = new IdentityHashMap<>();

    private long heldBytes;

    Backlog(long maxUnsentBytes, long maxHeldBytes) {
        this.maxUnsentBytes = maxUnsentBytes;
        this.maxHeldBytes = maxHeldBytes;
    }

    void addUnsent(long bytes) {
        unsentBytes.addAndGet(bytes);
    }

    boolean crowded() {
        return unsentBytes.get() > maxUnsentBytes;
    }

    void block(Holder writer, byte[] held) {
        add(writer, held).forEach(Holder::cancel);
    }

    private synchronized List<Holder> add(Holder writer, byte[] held) {
        blocked.put(writer, held);
        if (uses.merge(held, 1, Integer::sum) == 1) {
            heldBytes += weight(held);
        }
        List<Holder> evicted = new ArrayList<>();
        while (heldBytes > maxHeldBytes) {
            evicted.add(blocked.keySet().iterator().next());
            unblock(evicted.getLast());
        }
        return evicted;
    }

    synchronized void unblock(Holder writer) {
        byte[] held = blocked.remove(writer);
        if (held != null && uses.merge(held, -1, Integer::sum) == 0) {
            uses.remove(held);
            heldBytes -= weight(held);
        }
    }

    /** One very large response must not cancel all others, and itself. */
    private long weight(byte[] held) {
        return Math.min(held.length, maxHeldBytes / 2);
    }
}
