package io.jarnetes.etcd.storage.mvcc.watch;

import io.jarnetes.etcd.storage.mvcc.kv.Event;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * All watchers of a store: synced ones, which get each change as it happens; unsynced ones, which
 * get past changes from the backend in batches; and victims, whose consumer had no room.
 *
 * <p>One lock guards them. The apply thread takes it for each change, so nothing is read from the
 * backend under it.
 */
public final class Watchers {
    /** How many watchers one step serves; the same as upstream. */
    private static final int MAX_WATCHERS_PER_SYNC = 512;

    /**
     * The largest number of revisions with events that one step reads; upstream's limit for one
     * watcher.
     */
    private static final int MAX_REVISIONS_PER_SYNC = 1000;

    /** A larger response that was refused isn't kept, but read from the backend again. */
    private static final long MAX_KEPT_BYTES = 1 << 10;

    private final LongSupplier storeRevision;
    private final Supplier<History> history;
    private final Object lock = new Object();
    private final WatcherGroup synced = new WatcherGroup();
    private final Set<Watcher> inStep = new LinkedHashSet<>();
    private final Set<Watcher> unsynced = new LinkedHashSet<>();
    private final Set<Watcher> victims = new LinkedHashSet<>();

    /**
     * @param storeRevision the store's current revision
     * @param history opens a view of the present revision
     */
    public Watchers(LongSupplier storeRevision, Supplier<History> history) {
        this.storeRevision = storeRevision;
        this.history = history;
    }

    long revision() {
        return storeRevision.getAsLong();
    }

    public WatcherCounts counts() {
        synchronized (lock) {
            int slow = unsynced.size() + victims.size();
            return new WatcherCounts(inStep.size() + slow, slow);
        }
    }

    void add(Watcher watcher) {
        synchronized (lock) {
            long current = revision();
            if (watcher.startRevision() == 0 || watcher.startRevision() > current) {
                watcher.minRevision = Math.max(current + 1, watcher.startRevision());
                move(watcher, Watcher.Place.SYNCED);
            } else {
                move(watcher, Watcher.Place.UNSYNCED);
            }
        }
    }

    void remove(Watcher watcher) {
        synchronized (lock) {
            move(watcher, Watcher.Place.GONE);
        }
    }

    private void move(Watcher watcher, Watcher.Place to) {
        switch (watcher.place) {
            case SYNCED -> {
                synced.remove(watcher);
                inStep.remove(watcher);
            }
            case UNSYNCED -> unsynced.remove(watcher);
            case VICTIM -> {
                victims.remove(watcher);
                watcher.refused = null;
            }
            case GONE -> {}
        }
        watcher.place = to;
        switch (to) {
            case SYNCED -> {
                synced.add(watcher);
                inStep.add(watcher);
            }
            case UNSYNCED -> unsynced.add(watcher);
            case VICTIM -> victims.add(watcher);
            case GONE -> {}
        }
    }

    /** Makes a revision visible and sends its events to the synced watchers. */
    public void publish(Runnable makeVisible, long revision, List<Event> events) {
        synchronized (lock) {
            makeVisible.run();
            if (inStep.isEmpty()) {
                return;
            }
            Map<Watcher, List<Event>> batches = new LinkedHashMap<>();
            for (Event event : events) {
                synced.forKey(
                        event.kv().key(),
                        watcher -> {
                            if (revision >= watcher.minRevision) {
                                batches.computeIfAbsent(watcher, key -> new ArrayList<>(1))
                                        .add(event);
                            }
                        });
            }
            batches.forEach((watcher, batch) -> send(watcher, batch, revision));
        }
    }

    /**
     * Offers events up to {@code revision} to a watcher, which falls behind if its consumer refuses
     * them.
     */
    private void send(Watcher watcher, List<Event> events, long revision) {
        watcher.minRevision = revision + 1;
        WatchResponse response = watcher.response(events, revision);
        if (response == null || watcher.offer(response)) {
            return;
        }
        if (response.bytes() > MAX_KEPT_BYTES) {
            watcher.minRevision = response.events().getFirst().kv().modRevision();
            move(watcher, Watcher.Place.UNSYNCED);
        } else {
            move(watcher, Watcher.Place.VICTIM);
            watcher.refused = response;
        }
    }

    boolean progress(List<Watcher> watchers, long responseId) {
        synchronized (lock) {
            long revision = revision();
            for (Watcher watcher : watchers) {
                if (watcher.place != Watcher.Place.SYNCED || revision < watcher.startRevision()) {
                    return false;
                }
            }
            if (!watchers.isEmpty()) {
                // One answer is enough: all watchers of a stream have the same consumer. If the
                // consumer has no room, it has other responses to send, and progress doesn't
                // matter.
                watchers.getFirst().offer(new WatchResponse(responseId, List.of(), revision, 0));
            }
            return true;
        }
    }

    public boolean syncVictims() {
        synchronized (lock) {
            for (Watcher watcher : List.copyOf(victims)) {
                WatchResponse refused = watcher.refused;
                if (refused == null || watcher.offer(refused)) {
                    move(
                            watcher,
                            watcher.minRevision <= revision()
                                    ? Watcher.Place.UNSYNCED
                                    : Watcher.Place.SYNCED);
                }
            }
            return !victims.isEmpty();
        }
    }

    public boolean syncWatchers() {
        List<Watcher> chosen;
        History txn;
        synchronized (lock) {
            if (unsynced.isEmpty()) {
                return false;
            }
            txn = history.get();
            chosen = choose(txn.firstRevision());
        }
        try (txn) {
            WatchBatch batch = WatchBatch.read(txn, chosen, MAX_REVISIONS_PER_SYNC);
            synchronized (lock) {
                boolean advanced = false;
                for (Watcher watcher : chosen) {
                    // The watcher may have been cancelled in the meantime. Nothing else can have
                    // changed its place.
                    if (watcher.place == Watcher.Place.UNSYNCED) {
                        long before = watcher.minRevision;
                        deliver(watcher, batch);
                        advanced |=
                                watcher.minRevision > before
                                        || watcher.place != Watcher.Place.UNSYNCED;
                    }
                }
                return advanced && !unsynced.isEmpty();
            }
        }
    }

    /**
     * Chooses some of the unsynced watchers. Those that need compacted revisions are told so and
     * removed.
     */
    private List<Watcher> choose(long compactRevision) {
        List<Watcher> chosen = new ArrayList<>();
        for (Watcher watcher : List.copyOf(unsynced)) {
            if (watcher.minRevision < compactRevision) {
                if (watcher.offer(new WatchResponse(watcher.id(), List.of(), 0, compactRevision))) {
                    move(watcher, Watcher.Place.GONE);
                }
            } else if (chosen.size() < MAX_WATCHERS_PER_SYNC && watcher.hasRoom()) {
                chosen.add(watcher);
            }
        }
        return chosen;
    }

    private void deliver(Watcher watcher, WatchBatch batch) {
        List<Event> events = batch.eventsOf(watcher);
        watcher.minRevision = Math.max(watcher.minRevision, batch.upTo() + 1);
        if (!events.isEmpty()) {
            send(watcher, events, batch.upTo());
        }

        if (watcher.place == Watcher.Place.UNSYNCED) {
            // A watcher that is still behind goes to the end of the queue, so that others get their
            // turn.
            move(
                    watcher,
                    watcher.minRevision > revision()
                            ? Watcher.Place.SYNCED
                            : Watcher.Place.UNSYNCED);
        }
    }

    /**
     * Runs a restore. Synced watchers may have missed changes, so they continue by reading the new
     * backend.
     */
    public void restore(Runnable restore) {
        synchronized (lock) {
            restore.run();
            for (Watcher watcher : List.copyOf(inStep)) {
                move(watcher, Watcher.Place.UNSYNCED);
            }
        }
    }
}
