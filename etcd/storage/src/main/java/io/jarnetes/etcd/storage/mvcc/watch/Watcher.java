package io.jarnetes.etcd.storage.mvcc.watch;

import io.jarnetes.etcd.storage.mvcc.kv.Event;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A watcher of one range. The lock of {@link Watchers} guards its fields. */
final class Watcher {
    /** How far a watcher has come. */
    enum Place {
        /** Up to date: gets each change as it happens. */
        SYNCED,
        /** Behind: gets past changes from the backend. */
        UNSYNCED,
        /** Has a response waiting that its consumer refused. */
        VICTIM,
        /** Cancelled, or behind the compact revision. */
        GONE
    }

    private final long id;
    private final KeyRange range;
    private final long startRevision;
    private final Set<WatchFilter> filters;
    private final WatchConsumer consumer;

    Place place = Place.GONE;
    // The first revision that the watcher hasn't been sent yet.
    long minRevision;
    // For VICTIM: the refused response.
    @Nullable WatchResponse refused;

    Watcher(
            long id,
            KeyRange range,
            long startRevision,
            Set<WatchFilter> filters,
            WatchConsumer consumer) {
        this.id = id;
        this.range = range;
        this.startRevision = startRevision;
        this.filters = filters;
        this.consumer = consumer;
        this.minRevision = startRevision;
    }

    long id() {
        return id;
    }

    KeyRange range() {
        return range;
    }

    long startRevision() {
        return startRevision;
    }

    /** A response with those {@code events} that pass the filters; null if none does. */
    @Nullable WatchResponse response(List<Event> events, long revision) {
        List<Event> wanted = events;
        if (!filters.isEmpty()) {
            wanted = new ArrayList<>(events.size());
            for (Event event : events) {
                if (filters.stream().noneMatch(filter -> filter.drops(event))) {
                    wanted.add(event);
                }
            }
        }
        return wanted.isEmpty() ? null : new WatchResponse(id, wanted, revision, 0);
    }

    boolean offer(WatchResponse response) {
        return consumer.offer(response);
    }

    boolean hasRoom() {
        return consumer.hasRoom();
    }
}
