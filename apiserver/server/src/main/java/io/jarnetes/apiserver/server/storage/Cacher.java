package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdFeed;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.BargingLock;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Caches all objects of one resource at the feed's revision, and the last changes, for lists and
 * watches. It is loaded when it is first needed, or by the {@link CacheLoader}, but always as of
 * the revision at which the feed began: a watch may start at any revision since then, whenever the
 * cache was loaded. Until it is loaded, events are kept as etcd sends them.
 *
 * <p>Invariants: {@code contents} is the state after all events up to {@code max(loadedAt,
 * feed.revision())}; {@code history} holds the last events that led there.
 *
 * <p>Threads: the feed's thread changes it, under {@code lock}; any thread can read a snapshot.
 */
final class Cacher implements EtcdFeed.Sink, CacheLoader.Loadable {

    static final Duration PATIENCE = Duration.ofSeconds(3);

    private enum State {
        IDLE,
        LOADING,
        READY,
        /** Gets no more events. Requests that still hold it read etcd, and their watches end. */
        RETIRED
    }

    private final EtcdKv kv;
    private final EtcdFeed feed;
    private final String prefix;
    private final ObjectDecoder decoder;
    private final Supervisor supervisor;
    private final BargingLock lock = new BargingLock();
    private final EventHistory history;
    private final CacheWatches watches;
    private final EventBudget budget;
    private final EarlyEvents early = new EarlyEvents();
    private final CachedObjects contents;
    private final Object indexing = new Object();
    private State state = State.IDLE;
    private CompletableFuture<Void> loading = new CompletableFuture<>();
    private long loadedAt;
    private long applied;

    /**
     * Counts how often the feed has started or ended. Data that was read before the last time is
     * useless.
     */
    private int turns;

    /**
     * @param prefix of the resource's keys, which ends with a slash
     */
    Cacher(
            EtcdKv kv,
            EtcdFeed feed,
            String prefix,
            ObjectDecoder decoder,
            EventBudget budget,
            Supervisor supervisor,
            Log log) {
        this.budget = budget;
        this.history = new EventHistory(budget);
        this.watches = new CacheWatches(history, budget, this::freshness, lock);
        this.supervisor = supervisor;
        this.contents = new CachedObjects(decoder, log);
        this.kv = kv;
        this.feed = feed;
        this.prefix = prefix;
        this.decoder = decoder;
        feed.attach(prefix, this);
    }

    @Override
    public String prefix() {
        return prefix;
    }

    /** Whether the cache is loaded; never waits. */
    @Override
    public boolean ready() {
        return lock.get(() -> state == State.READY);
    }

    /** The cached object of a key, if the cache is loaded; may lag behind etcd. */
    @Nullable StoredObject peek(String key) {
        return lock.get(() -> state == State.READY ? contents.objects().get(key) : null);
    }

    /**
     * Takes the object from the cache if that has the same revision: decoding is most of the work
     * of a read, and a copy for each reader most of its memory.
     */
    StoredObject decode(EtcdKv.Kv found) {
        StoredObject cached = peek(found.key());
        return cached != null && cached.revision() == found.modRevision()
                ? cached
                : decoder.decode(found.key(), found.value(), found.modRevision());
    }

    long bytes() {
        return lock.get(contents::bytes);
    }

    int largestBytes() {
        return lock.get(contents::largestBytes);
    }

    /** Empty until the cache is loaded; never waits. */
    SortedSnapshot<StoredObject> objects() {
        return lock.get(contents::objects);
    }

    int size() {
        return lock.get(() -> contents.objects().size());
    }

    /** Whether the key has a value that isn't an object, as far as the cache knows. */
    boolean broken(String key) {
        return lock.get(() -> contents.broken().get(key) != null);
    }

    @Override
    public boolean retired() {
        return lock.get(() -> state == State.RETIRED);
    }

    /** Ends the watches without an error, and drops everything for good. */
    void retire() {
        drop(true).forEach(CacheWatcher::end);
    }

    /**
     * Waits until the cache is loaded and has reached this revision.
     *
     * @return true with the lock held, or false without it if the cache is retired
     */
    private boolean lockLoaded(long notOlderThan) {
        while (!retired()) {
            ensureLoaded();
            if (notOlderThan > loadedAt()) {
                feed.awaitRevision(notOlderThan, PATIENCE);
            }
            lock.lock();
            if (state == State.READY) {
                return true;
            }
            // The cache was dropped meanwhile. It is empty now, and must not be taken for the real
            // state.
            lock.unlock();
        }
        return false;
    }

    /** The current objects, at this revision or a later one. */
    View view(long notOlderThan) {
        if (!lockLoaded(notOlderThan)) {
            return View.load(kv, prefix, decoder, 0);
        }
        try {
            return contents.at(present());
        } finally {
            lock.unlock();
        }
    }

    /** The same, with an index if the selection can use one. */
    View view(long notOlderThan, Selection selection) {
        index(selection.field());
        return view(notOlderThan);
    }

    private void index(Selection.@Nullable Field field) {
        if (field == null || lock.get(contents::indexed)) {
            return;
        }
        View all = view(0);
        // After a restart all kubelets come at once. One reads the field, which each object then
        // remembers, without holding up the feed.
        synchronized (indexing) {
            if (!lock.get(contents::indexed)) {
                all.objects()
                        .forEach(object -> {
                            var _ = field.of().apply(object);
                        });
                lock.run(() -> contents.index(field.of()));
            }
        }
    }

    /** See {@link EventHistory#keep}. */
    void keep(View view) {
        lock.run(() -> history.keep(view));
    }

    @Nullable View kept(long revision) {
        return lock.get(() -> history.kept(revision));
    }

    /** A watch of the changes after {@code since}; EXPIRED if they are no longer kept. */
    CacheWatcher watchSince(Selection selection, boolean bookmarks, long since) {
        if (!lockLoaded(0)) {
            return CacheWatches.ended(selection, Collections.emptyIterator(), null);
        }
        try {
            return watches.since(since, selection, bookmarks);
        } finally {
            lock.unlock();
        }
    }

    /**
     * A watch that begins with all existing objects.
     *
     * @param notOlderThan 0 for the current state of the cache
     * @param markEnd whether a bookmark marks the end of the initial events
     */
    CacheWatcher watchFromState(
            Selection selection, boolean bookmarks, long notOlderThan, boolean markEnd) {
        index(selection.field());
        if (!lockLoaded(notOlderThan)) {
            View last = view(notOlderThan);
            return CacheWatches.ended(
                    selection,
                    last.additions(selection),
                    markEnd ? new WatchEvent.Bookmark(last.revision(), true) : null);
        }
        try {
            return watches.from(contents.at(present()), selection, bookmarks, markEnd);
        } finally {
            lock.unlock();
        }
    }

    /**
     * See {@link Storage#announceChanges}. Readers of an earlier cache must list again, so the
     * start of this one counts as a change.
     */
    long announceChanges() {
        return lock.get(() -> {
            watches.announce(applied);
            return Math.max(applied, early.origin());
        });
    }

    /**
     * The revision of {@code contents}. An event is applied before the feed says that its revision
     * is reached, so the last applied one counts, too.
     */
    private long present() {
        return Math.max(Math.max(loadedAt, applied), feed.revision());
    }

    private long freshness() {
        return Math.max(loadedAt(), feed.revision());
    }

    private long loadedAt() {
        return lock.get(() -> loadedAt);
    }

    private int turns() {
        return lock.get(() -> turns);
    }

    /**
     * Waits until the cache is loaded.
     *
     * @throws StorageException when etcd doesn't answer
     */
    @Override
    public void ensureLoaded() {
        CompletableFuture<Void> wait;
        boolean mine = false;
        lock.lock();
        try {
            if (state == State.READY || state == State.RETIRED) {
                return;
            }
            if (state == State.IDLE) {
                state = State.LOADING;
                loading = new CompletableFuture<>();
                mine = true;
            }
            wait = loading;
        } finally {
            lock.unlock();
        }
        if (mine) {
            // Loads on its own thread, because others wait for it, too, and the caller may give up.
            Thread.ofVirtual().name("load-" + prefix).start(supervisor.vital(() -> load(wait)));
        }
        try {
            wait.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StorageException(
                    StorageException.Kind.TIMEOUT, "interrupted while waiting for the cache", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StorageException cause
                    ? cause
                    : new StorageException(
                            StorageException.Kind.UNAVAILABLE, "can't load the cache", e);
        }
    }

    private void load(CompletableFuture<Void> done) {
        try {
            boolean installed = false;
            while (!installed) {
                int before = turns();
                // Read where the feed began, so that watches can start there.
                View loaded = View.loadOrNewest(kv, prefix, decoder, lock.get(early::origin));
                installed = feed.execute(() -> install(loaded, before)).join();
            }
            done.complete(null);
        } catch (RuntimeException | Error e) {
            lock.lock();
            try {
                state = state == State.RETIRED ? state : State.IDLE;
            } finally {
                lock.unlock();
            }
            done.completeExceptionally(e);
            if (e instanceof Error error) {
                throw error;
            }
        }
    }

    /**
     * Puts the loaded objects into the cache. Runs on the feed's thread, so that no event is lost
     * between the early ones and the next. False if events after the loaded state may be missing.
     */
    private boolean install(View loaded, int turnsBefore) {
        lock.lock();
        try {
            if (state == State.RETIRED) {
                return true;
            }
            if (turns != turnsBefore) {
                return false;
            }
            contents.replace(loaded, prefix);
            loadedAt = loaded.revision();
            history.restart(loaded.revision());
            state = State.READY;
            // The loaded state may include some of these already; apply skips them.
            early.take().forEach(this::apply);
            return true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onBegin(long revision) {
        lock.lock();
        try {
            turns++;
            early.restart(revision);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onEvents(List<EtcdKv.Event> events) {
        lock.lock();
        try {
            switch (state) {
                case IDLE -> {
                    early.add(events);
                    early.trim(budget.shareBytes());
                }
                case LOADING -> early.add(events);
                case READY -> events.forEach(this::apply);
                case RETIRED -> {}
            }
        } finally {
            lock.unlock();
        }
    }

    private void apply(EtcdKv.Event event) {
        EtcdKv.Kv change = event.kv();
        if (change.modRevision() <= loadedAt) {
            return;
        }
        applied = change.modRevision();
        CacheEvent seen = contents.apply(event);
        if (seen != null) {
            watches.publish(seen, contents.objects().size());
        }
    }

    /** See {@link EventHistory#forgetBefore}. */
    void forgetBefore(long revision) {
        lock.run(() -> history.forgetBefore(revision));
    }

    List<StorageException> unreadable(int most) {
        List<StorageException> errors = new ArrayList<>();
        lock.get(contents::broken)
                .visit(
                        prefix,
                        EtcdKv.prefixEnd(prefix),
                        each -> {
                            errors.add(each.why());
                            return errors.size() < most;
                        });
        return errors;
    }

    @Override
    public boolean mayHaveUnreadable() {
        return lock.get(() -> state == State.LOADING || contents.broken().size() > 0);
    }

    @Override
    public void onReset() {
        StorageException cause = new TooOldException("the cache was reloaded");
        drop(false).forEach(watcher -> watcher.fail(cause));
    }

    /** Empties the cache, and returns the watchers that it had. */
    private List<CacheWatcher> drop(boolean forGood) {
        lock.lock();
        try {
            turns++;
            if (forGood) {
                state = State.RETIRED;
            } else if (state == State.READY) {
                state = State.IDLE;
            }
            contents.clear();
            early.take();
            return watches.clear();
        } finally {
            lock.unlock();
        }
    }
}
