package io.jarnetes.apiserver.server.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The last events of a cache, for watches that start at an older revision.
 *
 * <p>Invariant: it holds every event after {@code floor}. Threads: the cache's lock guards it.
 */
final class EventHistory {

    /** The most events that are kept. */
    static final int EVENTS = 4_096;

    /** Upstream keeps at least this many, however old they are. */
    static final int KEPT_WHEN_OLD = 100;

    private final ArrayDeque<CacheEvent> events = new ArrayDeque<>();
    private final EventBudget budget;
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
        count(-bytes);
    }

    void add(CacheEvent event) {
        events.add(event);
        count(event.plain().bytes());
        while (events.size() > EVENTS || budget.isExceededBy(bytes)) {
            dropOldest();
        }
    }

    /**
     * Drops events that etcd has compacted. Watches resume within seconds, so they would only make
     * a quiet cluster grow for days, until every history is full.
     */
    void forgetBefore(long revision) {
        while (events.size() > KEPT_WHEN_OLD && events.getFirst().revision() < revision) {
            dropOldest();
        }
    }

    private void dropOldest() {
        CacheEvent oldest = events.remove();
        floor = oldest.revision();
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
