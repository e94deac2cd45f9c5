package io.jarnetes.etcd.access.reader;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of an etcd and their history. Any thread may call it; failures are {@link
 * ReadException}s. Revision 0 stands for the current one.
 */
public interface StoreReader extends AutoCloseable {

    /**
     * How far the store is.
     *
     * @param hasLeader true for a file, which needs none
     */
    record Position(long cluster, long revision, boolean hasLeader) {}

    /**
     * A lease's time to live, in seconds.
     *
     * @param left -1 if the lease has ended; null in a file, where no time passes
     */
    record LeaseTime(@Nullable Long left, long granted) {}

    /**
     * The size of the database in bytes, which etcd compares with its quota.
     *
     * @param inUse without the free pages
     */
    record Size(long bytes, long inUse) {}

    /** The writes to all keys, in order; for one thread. */
    interface Changes extends AutoCloseable {
        /** The next whole revisions; empty if none comes within that time. */
        List<KeyChange> next(Duration wait);

        @Override
        void close();
    }

    /** The latest that is known, which may be a second old. */
    Position position();

    @Nullable Pair get(String key, long revision);

    /**
     * Passes on the keys with this prefix, in order and without values.
     *
     * @return the revision at which they were read
     */
    long keys(String prefix, long revision, Consumer<Pair> taker);

    /** Passes on the names of all keys, in order. A file has them in memory. */
    default void names(long revision, Consumer<String> taker) {
        keys("", revision, pair -> taker.accept(pair.key()));
    }

    /**
     * Passes on the keys with this prefix, in order and with their values, until {@code taker}
     * returns false. Only a few values are in memory at a time.
     *
     * @param from the first key of interest; empty for all
     */
    void values(String prefix, String from, long revision, Predicate<Pair> taker);

    Changes changes(long from);

    /**
     * Passes on the writes to all keys, in order.
     *
     * @param after the revision before the first; not older than the last compaction
     * @param last a revision that the store has reached
     */
    default void replay(long after, long last, Consumer<KeyChange> taker) {
        if (after >= last) {
            return;
        }
        try (Changes changes = changes(after + 1)) {
            for (long seen = after; seen < last; ) {
                List<KeyChange> next = changes.next(Duration.ofSeconds(1));
                if (next.isEmpty()) {
                    // Fails if the store has stopped answering, or was replaced by an older one.
                    get(PolledMember.FIRST_KEY, last);
                }
                for (KeyChange change : next) {
                    seen = change.after().revision();
                    if (seen <= last) {
                        taker.accept(change);
                    }
                }
            }
        }
    }

    /**
     * Passes on all writes of a key that the store still has, including deletions, oldest first. If
     * older ones are compacted, the first is the one that the compaction kept.
     */
    default void history(String key, Consumer<Pair> taker) {
        long newest = keys(PolledMember.FIRST_KEY, 0, _ -> {});
        long oldest = Math.max(1, compacted(0, newest));
        Pair kept = get(key, oldest);
        if (kept != null) {
            taker.accept(kept);
        }
        replay(
                oldest,
                newest,
                change -> {
                    Pair pair = change.after();
                    if (pair.key().equals(key)) {
                        taker.accept(pair);
                    }
                });
    }

    Size size();

    /** The kinds of raised alarms, such as NOSPACE. */
    List<String> alarms();

    LeaseTime lease(long id);

    /**
     * The revision of the last compaction, or 0. No cheap request tells it, so it is found by
     * bisection; while it stays the same, that takes one read.
     *
     * @param known an earlier result, or 0
     * @param current a revision that the store has reached
     */
    default long compacted(long known, long current) {
        long gone = Math.max(known, 1);
        if (readable(gone)) {
            return known;
        }
        long there = current;
        while (there - gone > 1) {
            long middle = gone + (there - gone) / 2;
            if (readable(middle)) {
                there = middle;
            } else {
                gone = middle;
            }
        }
        return there;
    }

    private boolean readable(long revision) {
        try {
            get(PolledMember.FIRST_KEY, revision);
            return true;
        } catch (ReadException e) {
            if (e.reason() == ReadException.Reason.COMPACTED) {
                return false;
            }
            throw e;
        }
    }

    @Override
    void close();
}
