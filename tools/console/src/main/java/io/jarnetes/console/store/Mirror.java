package io.jarnetes.console.store;

import io.jarnetes.backup.writes.Requests;
import io.jarnetes.backup.writes.Write;
import io.jarnetes.base.Load;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.store.Journal.Entry;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys and the latest writes of a store. The keys are loaded first, so that the tree is there
 * at once, and the journal catches up with them afterwards.
 */
public final class Mirror {

    private static final Duration LOADING_WAIT = Duration.ofSeconds(10);

    /** Somebody may hear of a revision a moment before our watch does. */
    private static final Duration REVISION_WAIT = Duration.ofSeconds(1);

    private final Requests requests;
    private KeyIndex keys = new KeyIndex();
    private Journal journal = new Journal(0, HeapShare.factor());
    private String status = State.LOADING;
    private String cluster = "";
    private @Nullable String message;
    private long revision;
    private long compacted;
    private long epoch;

    /**
     * A part of the journal.
     *
     * @param writes in order
     * @param oldest the first revision of which the journal has all writes
     */
    public record Excerpt(List<Write> writes, long oldest, long head) {}

    public Mirror(Requests requests) {
        this.requests = requests;
    }

    synchronized void load(KeyIndex loaded, long at, long compactedAt, long journalBase) {
        keys = loaded;
        revision = at;
        compacted = compactedAt;
        journal = new Journal(journalBase, HeapShare.factor());
        // By the clock, so that a tab also notices a restart of the console.
        epoch = Math.max(epoch + 1, System.currentTimeMillis());
    }

    /** Adds whole revisions. */
    synchronized void add(List<Entry> entries) {
        for (Entry entry : entries) {
            if (entry.revision() > revision) {
                keys.apply(entry.change.after());
            }
            journal.add(entry);
        }
        revision = Math.max(revision, journal.head());
        notifyAll();
    }

    /** Ends the wait for the last revisions of a salvaged store, of which no write may be left. */
    synchronized void skipLostRevisions() {
        journal.skipTo(revision);
        notifyAll();
    }

    synchronized void report(String newStatus, @Nullable String why) {
        status = newStatus;
        message = why;
        notifyAll();
    }

    synchronized void identify(String identity) {
        cluster = identity;
    }

    synchronized void compactedAt(long at) {
        compacted = at;
    }

    /** The first revision of which the journal has all writes. */
    public synchronized long firstWrite() {
        return journal.base() + 1;
    }

    synchronized long head() {
        return journal.head();
    }

    public synchronized State state() {
        return new State(
                status,
                message,
                revision,
                compacted,
                Math.max(1, compacted),
                keys.size(),
                epoch,
                caughtUp(),
                cluster);
    }

    private boolean caughtUp() {
        return epoch > 0 && journal.head() >= revision;
    }

    /**
     * Waits until the keys are loaded, and briefly for a revision.
     *
     * @throws ConsoleException if they aren't in time
     */
    public synchronized State awaitKeys(long wanted) {
        require(() -> epoch > 0);
        await(() -> revision >= wanted, REVISION_WAIT);
        return state();
    }

    /** Like {@link #awaitKeys}, but waits for the journal too. */
    public synchronized State awaitJournal(long wanted) {
        require(this::caughtUp);
        return awaitKeys(wanted);
    }

    private void require(BooleanSupplier condition) {
        await(condition, LOADING_WAIT);
        if (!condition.getAsBoolean()) {
            throw new ConsoleException(
                    Code.UNAVAILABLE,
                    message == null ? "the console is still reading etcd: try again" : message);
        }
    }

    private void await(BooleanSupplier condition, Duration limit) {
        if (condition.getAsBoolean()) {
            return;
        }
        long end = System.nanoTime() + Load.stretch(limit).toNanos();
        try {
            while (!condition.getAsBoolean()
                    && !status.equals(State.UNREADABLE)
                    && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Passes on the keys with a prefix as of a revision. They are found by undoing the later
     * writes, so that a slider needn't ask etcd.
     *
     * @return false if the journal doesn't reach that revision
     */
    public boolean keys(String prefix, long at, KeyTaker taker) {
        Map<String, KeyChange> firstLater = new HashMap<>();
        List<KeyBlock> blocks;
        synchronized (this) {
            if (at != revision && (!caughtUp() || at < journal.base() || at > revision)) {
                return false;
            }
            journal.newestFirst().stream()
                    .takeWhile(entry -> entry.revision() > at)
                    .filter(entry -> entry.key().startsWith(prefix))
                    .forEach(entry -> firstLater.put(entry.key(), entry.change));
            blocks = keys.below(prefix);
        }
        blocks.forEach(block -> block.passOn(prefix, at, taker));
        for (KeyChange change : firstLater.values()) {
            if (change.before() != null) {
                taker.add(change.before());
            }
        }
        return true;
    }

    /** The deletions of keys that were gone at a revision, and whose values etcd still has. */
    public synchronized List<Pair> deleted(String prefix, long at) {
        if (journal.head() < at) {
            return List.of();
        }
        Map<String, Pair> last = new HashMap<>();
        for (Entry entry : journal.newestFirst()) {
            if (entry.revision() <= at
                    && entry.revision() > compacted
                    && entry.key().startsWith(prefix)) {
                last.putIfAbsent(entry.key(), entry.change.after());
            }
        }
        return last.values().stream().filter(Pair::deleted).toList();
    }

    /** Whether the journal has the deletion of a key with this prefix, even a compacted one. */
    public synchronized boolean hasDeletion(String prefix) {
        awaitJournal(0);
        return journal.newestFirst().stream()
                .anyMatch(
                        entry -> entry.change.after().deleted() && entry.key().startsWith(prefix));
    }

    /** The journal's last change of a key up to a revision. */
    public synchronized @Nullable KeyChange lastChange(String key, long at) {
        return entriesOf(key)
                .filter(entry -> entry.revision() <= at)
                .map(entry -> entry.change)
                .findFirst()
                .orElse(null);
    }

    /** The journal's writes of a key, newest first. */
    public synchronized List<Write> writesOf(String key, int limit) {
        return entriesOf(key).limit(limit).map(entry -> entry.confirmedBy(requests)).toList();
    }

    private Stream<Entry> entriesOf(String key) {
        return journal.newestFirst().stream().filter(entry -> entry.key().equals(key));
    }

    /** The writes from a revision on. */
    public synchronized Excerpt since(long from) {
        List<Write> writes =
                journal.newestFirst().stream()
                        .takeWhile(entry -> entry.revision() >= from)
                        .map(entry -> entry.confirmedBy(requests))
                        .toList();
        return new Excerpt(writes.reversed(), firstWrite(), journal.head());
    }
}
