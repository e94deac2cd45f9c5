package io.jarnetes.etcd.storage.mvcc.watch;

import io.jarnetes.etcd.storage.mvcc.kv.Event;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Events that some watchers have missed, read from the backend in one pass. */
final class WatchBatch {
    /** A batch ends after the revision with which it reaches this size. */
    private static final long ENOUGH_BYTES = 4 << 20;

    private final WatcherGroup group = new WatcherGroup();
    private final Map<Watcher, List<Event>> events = new IdentityHashMap<>();
    private final int maxRevisions;
    private int revisions;
    private long bytes;
    private long lastRevision = -1;
    private long upTo;

    private WatchBatch(List<Watcher> watchers, long upTo, int maxRevisions) {
        watchers.forEach(group::add);
        this.upTo = upTo;
        this.maxRevisions = maxRevisions;
    }

    /**
     * Reads from the lowest revision that any of the watchers needs, and stops after {@code
     * maxRevisions} revisions with events for them.
     */
    static WatchBatch read(History txn, List<Watcher> watchers, int maxRevisions) {
        WatchBatch batch = new WatchBatch(watchers, txn.revision(), maxRevisions);
        long from = Long.MAX_VALUE;
        for (Watcher watcher : watchers) {
            from = Math.min(from, watcher.minRevision);
        }
        if (from <= txn.revision()) {
            txn.changes(from, txn.revision(), batch::add);
        }
        return batch;
    }

    private boolean add(long main, boolean tombstone, MemorySegment stored) {
        if (main != lastRevision && (revisions == maxRevisions || bytes >= ENOUGH_BYTES)) {
            // The batch is full. Events of one revision stay together, so it ends before this
            // revision.
            upTo = main - 1;
            return false;
        }
        List<Watcher> takers = new ArrayList<>();
        byte[] key = KeyValueCodec.decodeKey(stored);
        group.forKey(
                key,
                watcher -> {
                    if (main >= watcher.minRevision) {
                        takers.add(watcher);
                    }
                });
        if (takers.isEmpty()) {
            return true;
        }
        if (main != lastRevision) {
            lastRevision = main;
            revisions++;
        }
        bytes += stored.byteSize() + (long) Integer.BYTES * takers.size();
        Event event =
                tombstone
                        ? new Event(Event.Type.DELETE, KeyValue.tombstone(key, main))
                        : new Event(Event.Type.PUT, KeyValueCodec.decode(stored));
        for (Watcher taker : takers) {
            events.computeIfAbsent(taker, watcher -> new ArrayList<>()).add(event);
        }
        return true;
    }

    /** The revision up to which the batch has all events. */
    long upTo() {
        return upTo;
    }

    List<Event> eventsOf(Watcher watcher) {
        return events.getOrDefault(watcher, List.of());
    }
}
