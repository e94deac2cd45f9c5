package io.jarnetes.apiserver.server.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last events of a cache, for watches that start at an older revision, and its states during
 * that time, for the further pages of lists.
 *
 * <p>Invariant: it holds every event after {@code floor}. Threads: the cache's lock guards it.
 */
final class EventHistory {

    /** The most events that are kept, unless the resource has many objects. */
    static final int EVENTS = 4_096;

    /** A long list takes long to read, and its client must still be able to watch from there. */
    private static final int OBJECTS_PER_EVENT = 4;

    private static final int KEPT_VIEWS = 64;

    /** Upstream keeps at least this many, however old they are. */
    static final int KEPT_WHEN_OLD = 100;

    private final ArrayDeque<CacheEvent> events = new ArrayDeque<>();
    private final EventBudget budget;
    private final TreeMap<Long, View> views = new TreeMap<>();
    private long compacted;
    private long floor;
    private long bytes;

    EventHistory(EventBudget budget) {
        this.budget = budget;
    }

    /** Forgets all events; those after {@code revision} follow. */
    void restart(long revision) {
        clear();
        floor = revision;
    }

    void clear() {
        events.clear();
        views.clear();
        count(-bytes);
    }

    /**
     * @param objects how many the cache has
     */
    void add(CacheEvent event, int objects) {
        events.add(event);
        count(event.plain().bytes());
        while (events.size() > Math.max(EVENTS, objects / OBJECTS_PER_EVENT)
                || budget.isExceededBy(bytes)) {
            dropOldest();
        }
    }

    /**
     * Drops events that etcd has compacted. Watches resume within seconds, so they would only make
     * a quiet cluster grow for days, until every history is full.
     */
    void forgetBefore(long revision) {
        compacted = Math.max(compacted, revision);
        views.headMap(compacted).clear();
        while (events.size() > KEPT_WHEN_OLD && events.getFirst().revision() < revision) {
            dropOldest();
        }
    }

    /** Keeps a state only as long as the events after it, which hold its old objects anyway. */
    void keep(View view) {
        if (view.revision() >= Math.max(floor, compacted)) {
            views.put(view.revision(), view);
        }
        if (views.size() > KEPT_VIEWS) {
            views.pollFirstEntry();
        }
    }

    @Nullable View kept(long revision) {
        return views.get(revision);
    }

    private void dropOldest() {
        CacheEvent oldest = events.remove();
        floor = oldest.revision();
        views.headMap(floor).clear();
        count(-oldest.plain().bytes());
    }

    private void count(long more) {
        bytes += more;
        budget.add(more);
    }

    /** The revision of the last event; 0 if there is none. */
    long last() {
        return events.isEmpty() ? 0 : events.getLast().revision();
    }

    /** The changes after a revision that a watch sees; EXPIRED if they are no longer kept. */
    List<WatchEvent> since(long revision, Selection selection) {
        if (revision < floor) {
            throw new TooOldException(revision + " (" + floor + ")");
        }
        List<WatchEvent> missed = new ArrayList<>();
        for (CacheEvent event : events) {
            WatchEvent.Change change = event.revision() > revision ? event.seenBy(selection) : null;
            if (change != null) {
                missed.add(change);
            }
        }
        return missed;
    }
}
