package io.jarnetes.apiserver.server.storage;

import io.jarnetes.base.BargingLock;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the watches of a cache, from its history or from its objects, and passes them its events.
 *
 * <p>Threads: the cache's lock guards it.
 */
final class CacheWatches {

    private final IndexedWatchers watchers = new IndexedWatchers();
    private final EventHistory history;
    private final EventBudget budget;
    private final LongSupplier freshness;
    private final Consumer<CacheWatcher> onClose;

    /**
     * @param freshness the revision up to which the cache has seen all events
     * @param lock the cache's, which a watch takes when it is closed
     */
    CacheWatches(
            EventHistory history, EventBudget budget, LongSupplier freshness, BargingLock lock) {
        this.history = history;
        this.budget = budget;
        this.freshness = freshness;
        this.onClose = watcher -> lock.run(() -> watchers.remove(watcher));
    }

    CacheWatcher since(long since, Selection selection, boolean bookmarks) {
        List<WatchEvent> missed = history.since(since, selection);
        return register(
                selection, bookmarks, missed.iterator(), null, Math.max(since, history.last()));
    }

    CacheWatcher from(View state, Selection selection, boolean bookmarks, boolean markEnd) {
        long now = state.revision();
        return register(
                selection,
                bookmarks,
                state.additions(selection),
                markEnd ? new WatchEvent.Bookmark(now, true) : null,
                now);
    }

    private CacheWatcher register(
            Selection selection,
            boolean bookmarks,
            Iterator<WatchEvent> initial,
            WatchEvent.@Nullable Bookmark initialEnd,
            long after) {
        CacheWatcher watcher =
                new CacheWatcher(
                        selection,
                        bookmarks,
                        initial,
                        initialEnd,
                        after,
                        budget.shareBytes(),
                        freshness,
                        onClose);
        watchers.add(watcher);
        return watcher;
    }

    /** A watch that has only its initial events. */
    static CacheWatcher ended(
            Selection selection,
            Iterator<WatchEvent> initial,
            WatchEvent.@Nullable Bookmark initialEnd) {
        CacheWatcher watcher =
                new CacheWatcher(selection, false, initial, initialEnd, 0, 0, () -> 0, _ -> {});
        watcher.end();
        return watcher;
    }

    void publish(CacheEvent event, int objects) {
        history.add(event, objects);
        watchers.concernedBy(event).forEach(watcher -> watcher.offer(event));
    }

    void announce(long revision) {
        watchers.announce(revision);
    }

    /** Forgets all events and watchers, and returns the watchers. */
    List<CacheWatcher> clear() {
        history.clear();
        return watchers.clear();
    }
}
