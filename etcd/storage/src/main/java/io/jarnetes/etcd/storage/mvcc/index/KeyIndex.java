package io.jarnetes.etcd.storage.mvcc.index;

import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All keys in order, with the revisions of each. Readers need no lock: a read at one revision
 * ignores later ones, and compaction waits until no reader needs the revisions that it removes.
 */
public final class KeyIndex {
    /** Receives a key and the revision that the read sees; returns whether it wants more. */
    @FunctionalInterface
    public interface Visitor {
        boolean visit(byte[] key, Revision revision);
    }

    private final KeyTable table;
    private final OrderedKeys ordered = new OrderedKeys();
    private final AtomicLong alive = new AtomicLong();
    // Held by the apply thread and the compaction while they add or remove a key.
    private final Object structure = new Object();
    private long restoredMain;

    /**
     * An empty index.
     *
     * @param seed makes hash values unpredictable; should differ between processes
     */
    public KeyIndex(long seed) {
        this.table = new KeyTable(seed);
    }

    private @Nullable KeyHistory find(byte[] key) {
        return table.get(key, table.hash(key));
    }

    /** The present number of keys. */
    public long alive() {
        return alive.get();
    }

    /** The revision of {@code key} that a read at {@code atMain} sees, or null. */
    public @Nullable Revision get(byte[] key, long atMain) {
        KeyHistory history = find(key);
        return history == null ? null : history.at(atMain);
    }

    /** Visits the keys of a range that a read at {@code atMain} sees, in order. */
    public void visit(KeyRange range, long atMain, Visitor visitor) {
        if (range.single()) {
            KeyHistory history = find(range.key());
            Revision revision = history == null ? null : history.at(atMain);
            if (history != null && revision != null) {
                visitor.visit(history.key(), revision);
            }
            return;
        }
        ordered.visit(
                range,
                history -> {
                    Revision revision = history.at(atMain);
                    return revision == null || visitor.visit(history.key(), revision);
                });
    }

    /** Receives a key and the put that the read sees; returns whether it wants more. */
    @FunctionalInterface
    public interface PutVisitor {
        boolean visit(byte[] key, KeyHistory.Seen put);
    }

    /** Visits the keys of a range in order, with the data that the index has about them. */
    public void visitPuts(KeyRange range, long atMain, PutVisitor visitor) {
        if (range.single()) {
            KeyHistory history = find(range.key());
            if (history != null) {
                visit(history, atMain, visitor);
            }
            return;
        }
        ordered.visit(range, history -> visit(history, atMain, visitor));
    }

    private static boolean visit(KeyHistory history, long atMain, PutVisitor visitor) {
        KeyHistory.Seen put = history.seen(atMain);
        return put == null || visitor.visit(history.key(), put);
    }

    /** The number of keys of a range that a read at {@code atMain} sees. */
    public long count(KeyRange range, long atMain) {
        if (range.single()) {
            return get(range.key(), atMain) == null ? 0 : 1;
        }
        return ordered.count(range, atMain);
    }

    /** Adds a put. */
    public KeyHistory.Life put(byte[] key, long main, long sub) {
        int hash = table.hash(key);
        while (true) {
            KeyHistory history = table.get(key, hash);
            boolean fresh = history == null;
            if (history == null) {
                history = new KeyHistory(key, hash);
            }
            boolean wasAlive = history.alive();
            KeyHistory.Life life = history.put(main, sub);
            if (life == null) {
                // Compaction has emptied the history after it was looked up, so look it up again.
                Thread.onSpinWait();
                continue;
            }
            if (fresh) {
                add(history, main);
            } else if (!wasAlive) {
                ordered.changed(history, main);
            }
            if (!wasAlive) {
                alive.incrementAndGet();
            }
            return life;
        }
    }

    private void add(KeyHistory history, long main) {
        synchronized (structure) {
            table.add(history);
            ordered.add(history, main);
        }
    }

    /** Adds a tombstone to an existing key. */
    public void tombstone(byte[] key, long main, long sub) {
        KeyHistory history = find(key);
        if (history == null || !history.tombstone(main, sub)) {
            throw new IllegalStateException(
                    "can't delete a key that doesn't exist: " + KeyValue.printable(key));
        }
        ordered.changed(history, main);
        alive.decrementAndGet();
    }

    /**
     * Adds a revision from the database; to be called in rising order of revisions. Ranges don't
     * see the key before {@link #restored} is called.
     */
    public void restore(KeyValue kv, Revision revision, boolean tombstone) {
        restoredMain = revision.main();
        int hash = table.hash(kv.key());
        KeyHistory history = table.get(kv.key(), hash);
        if (history == null) {
            history = new KeyHistory(kv.key(), hash);
            if (tombstone) {
                history.restoreTombstone(revision.main(), revision.sub());
            } else {
                history.restore(revision.main(), revision.sub(), kv.createRevision(), kv.version());
                alive.incrementAndGet();
            }
            table.add(history);
        } else if (tombstone) {
            if (history.tombstone(revision.main(), revision.sub())) {
                alive.decrementAndGet();
            }
        } else {
            if (!history.alive()) {
                alive.incrementAndGet();
            }
            history.put(revision.main(), revision.sub());
        }
    }

    /** Sorts all restored keys, which makes them visible to ranges. */
    public void restored() {
        ordered.build(table.all(), restoredMain);
    }

    /** Drops the revisions of a key that no read at {@code compactMain} or later can see. */
    public void compact(byte[] key, long compactMain) {
        KeyHistory history = find(key);
        if (history == null) {
            return;
        }
        // The history is emptied and removed from the index under one lock. A put that finds it
        // empty creates a new history, and must wait for this lock to add it.
        synchronized (structure) {
            if (history.compact(compactMain)) {
                table.noteRemoved();
                ordered.remove(history);
            }
        }
    }

    /** Whether the index knows this revision of a key. */
    public boolean contains(byte[] key, Revision revision) {
        KeyHistory history = find(key);
        return history != null && history.contains(revision.main(), revision.sub());
    }

    /** Whether a read at {@code atMain} sees exactly this revision of a key. */
    public boolean isSeenAt(byte[] key, Revision revision, long atMain) {
        KeyHistory history = find(key);
        return history != null && revision.equals(history.at(atMain));
    }

    /** Passes all revisions of all keys to the visitor, in key order. */
    public void forEachRevision(KeyHistory.RevisionVisitor visitor) {
        ordered.visit(
                KeyRange.all(),
                history -> {
                    history.forEach(visitor);
                    return true;
                });
    }

    /** Whether a compaction at {@code atMain} keeps any revision up to it. */
    public boolean anyKeptAt(long atMain) {
        return any(history -> history.keepsAt(atMain));
    }

    /** Whether a read at {@code atMain} sees any key. */
    public boolean anySeenAt(long atMain) {
        return any(history -> history.existsAt(atMain));
    }

    private boolean any(Predicate<KeyHistory> condition) {
        boolean[] found = {false};
        ordered.visit(
                KeyRange.all(),
                history -> {
                    found[0] = condition.test(history);
                    return !found[0];
                });
        return found[0];
    }
}
