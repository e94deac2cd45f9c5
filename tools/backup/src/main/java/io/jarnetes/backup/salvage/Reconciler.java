package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Provenance.Doubt;
import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.backup.salvage.Rows.Mark;
import java.util.function.IntConsumer;

/**
 * Makes one history of all that was found for a key, and marks what may be missing from it.
 *
 * <ul>
 *   <li>A value may be damaged if it has a sector of zeros or a page header inside, if whole blocks
 *       that aren't UTF-8 interrupt its text, if what follows it is broken, or if another copy
 *       differs. It is then uncertain, unless the WAL or a snapshot's checksum confirms it. Other
 *       changes inside a value go unnoticed, because pages have no checksums.
 *   <li>A key was deleted, though its tombstone is compacted, if the tree is whole from the value's
 *       revision to the compaction and has no write of the key there. It was also deleted if the
 *       next value has a later create revision.
 *   <li>A value may be outdated if revisions before the key's next write are missing from both the
 *       tree and the WAL, unless that write has the next version.
 *   <li>A page may be from another history, as after a restore, if the intact tree should have its
 *       write and doesn't. Such a value appears only in its key's history.
 * </ul>
 */
final class Reconciler {
    private final Rows rows;
    private final Database db;
    private final Ranges lost;
    private final Ranges lostOrCompacted;
    private final IntConsumer history;

    /** The key's latest value, unless a deletion has followed it. */
    private int live;

    /** A deletion since then that is undecided, or that has only an estimated revision. */
    private int pending;

    /** The key's latest certain value, unless a deletion has followed it. */
    private int certain;

    private boolean treeHasOlder;
    private boolean hasWrites;
    private long corrected;

    /**
     * @param lost the revisions that damage has taken from both the database and the WAL
     * @param history takes the rows that remain
     */
    Reconciler(Rows rows, Database db, Ranges lost, Ranges lostOrCompacted, IntConsumer history) {
        this.rows = rows;
        this.db = db;
        this.lost = lost;
        this.lostOrCompacted = lostOrCompacted;
        this.history = history;
    }

    /** Takes the rows of one key, ordered by revision, with known revisions before estimates. */
    void reconcile(int[] found, int from, int to) {
        live = Rows.NONE;
        pending = Rows.NONE;
        treeHasOlder = false;
        hasWrites = false;
        certain = Rows.NONE;
        for (int i = from; i < to; ) {
            int end = i + 1;
            while (end < to && isCopy(found[i], found[end])) {
                end++;
            }
            take(best(found, i, end), rows.origin(found[end - 1]) == Origin.WAL);
            i = end;
        }
        if (!hasWrites && pending != Rows.NONE) {
            keepName();
        }
        endValue(Rows.NONE);
    }

    /** A deletion is all that is left of this key. It still tells the user what is lost. */
    private void keepName() {
        if (rows.origin(pending) == Origin.INFERRED && rows.doubt(pending) == null) {
            // The key may not have existed.
            rows.setDoubt(pending, Doubt.UNDECIDED);
        }
        history.accept(pending);
    }

    /** How many of the tree's values were replaced, because the WAL has other bytes. */
    long corrected() {
        return corrected;
    }

    private boolean isCopy(int row, int other) {
        return rows.revision(row) == rows.revision(other)
                && rows.is(row, Mark.DELETION) == rows.is(other, Mark.DELETION)
                && !rows.is(other, Mark.ESTIMATED);
    }

    /** Chooses among the copies of one write. The WAL's comes last, and has a checksum. */
    private int best(int[] copies, int from, int to) {
        int best = copies[from];
        boolean disputed = false;
        for (int i = from + 1; i < to; i++) {
            int row = copies[i];
            boolean inTree = rows.is(best, Mark.IN_TREE) || rows.is(row, Mark.IN_TREE);
            boolean same = rows.value(row).mismatch(rows.value(best)) < 0;
            if (rows.origin(row) == Origin.WAL) {
                corrected += !same && inTree ? 1 : 0;
                best = same && rows.lease(row) == rows.lease(best) ? best : row;
                rows.setDoubt(best, null);
                disputed = false;
            } else if (rows.doubt(row) == null) {
                boolean sound = rows.doubt(best) == null;
                disputed |= sound && !same && !(inTree && db.verified);
                best = sound && rows.origin(best).compareTo(rows.origin(row)) <= 0 ? best : row;
            }
            rows.mark(best, Mark.IN_TREE, inTree);
            rows.mark(best, Mark.FOLLOWED, rows.is(row, Mark.FOLLOWED));
        }
        if (disputed) {
            rows.setDoubt(best, Doubt.DAMAGED);
        }
        return best;
    }

    private void take(int row, boolean inWal) {
        boolean deletion = rows.is(row, Mark.DELETION);
        if (rows.doubt(row) == Doubt.OTHER_HISTORY || contradictsTree(row, inWal)) {
            rows.setDoubt(row, Doubt.OTHER_HISTORY);
            if (!deletion) {
                history.accept(row);
            }
        } else if (deletion && rows.is(row, Mark.ESTIMATED)) {
            // A tombstone with the true revision may follow.
            pending = pending == Rows.NONE || rows.doubt(pending) != null ? row : pending;
        } else if (!repeatsLiveValue(row)) {
            int misplaced = existedAtPending(row) ? pending : Rows.NONE;
            if (misplaced != Rows.NONE) {
                // Its estimate is wrong, so the deletion may still follow this value.
                rows.setDoubt(misplaced, Doubt.UNDECIDED);
            }
            endValue(row);
            pending = misplaced;
            history.accept(row);
            hasWrites = true;
            live = deletion ? Rows.NONE : row;
            certain = rows.doubt(row) == null ? live : certain;
            treeHasOlder |= !deletion && rows.is(row, Mark.IN_TREE);
        }
    }

    /** Whether this value shows that the key outlived a deletion's estimated revision. */
    private boolean existedAtPending(int row) {
        return rows.is(pending, Mark.FLOATING)
                && row < rows.pagesEnd()
                && rows.doubt(row) == null
                && rows.created(row) > 0
                && rows.created(row) <= rows.revision(live)
                && rows.doubt(pending) == null;
    }

    private boolean repeatsLiveValue(int row) {
        return rows.is(row, Mark.ESTIMATED)
                && pending == Rows.NONE
                && rows.revision(row) == rows.revision(live)
                && rows.doubt(live) == null
                && rows.value(row).mismatch(rows.value(live)) < 0;
    }

    /** Whether the tree would have this write if it were of the same history. */
    private boolean contradictsTree(int row, boolean inWal) {
        long revision = rows.revision(row);
        if (rows.is(row, Mark.IN_TREE)
                || rows.is(row, Mark.ESTIMATED)
                || db.lost.overlaps(revision, revision)) {
            return false;
        }
        if (revision > db.revision) {
            return !inWal && db.whole() && !lost.overlaps(revision, revision);
        }
        // A compaction removes a key's writes from the oldest on.
        return revision > db.compacted
                || (revision == db.compacted && !rows.is(row, Mark.DELETION))
                || treeHasOlder
                || db.skipped.overlaps(revision, revision);
    }

    /** Marks the live value, given the key's next write or {@link Rows#NONE}. */
    private void endValue(int next) {
        if (live != Rows.NONE) {
            int deletion = deletionBefore(next);
            int successor = deletion == Rows.NONE ? next : deletion;
            boolean mayLack = mayLackWrites(successor);
            rows.mark(live, Mark.MAYBE_OUTDATED, mayLack || rows.doubt(successor) != null);
            if (successor == Rows.NONE || rows.doubt(successor) != null) {
                rows.mark(live, Mark.MAYBE_DELETED, mayLack || pending != Rows.NONE);
            } else {
                rows.unmark(live, Mark.MAYBE_DELETED);
            }
            if (deletion != Rows.NONE) {
                if (certain == Rows.NONE && rows.origin(deletion) == Origin.INFERRED) {
                    rows.setDoubt(deletion, rows.doubt(live));
                }
                certain = Rows.NONE;
                history.accept(deletion);
            }
        }
        pending = Rows.NONE;
    }

    /** A deletion that must lie between the live value and the next write. */
    private int deletionBefore(int next) {
        long revision = rows.revision(live);
        long since = certain == Rows.NONE ? revision : rows.revision(certain);
        boolean compacted =
                !rows.is(live, Mark.IN_TREE)
                        && !rows.is(live, Mark.FLOATING)
                        && revision < db.compacted
                        && (next == Rows.NONE || rows.revision(next) > db.compacted)
                        && !db.lost.overlaps(since, db.compacted);
        long latest = compacted ? db.compacted : Ranges.END;
        if (next != Rows.NONE
                && !rows.is(live, Mark.ESTIMATED)
                && rows.doubt(next) == null
                && rows.created(next) - 1 > revision) {
            latest = Math.min(latest, rows.created(next) - 1);
        }
        if (pending != Rows.NONE
                && rows.doubt(pending) == null
                && rows.revision(pending) <= latest) {
            return rows.is(next, Mark.DELETION) && !compacted ? Rows.NONE : pending;
        }
        if (latest == Ranges.END) {
            return Rows.NONE;
        }
        int row = rows.addDeletion(rows.key(live), Origin.INFERRED);
        rows.place(
                row,
                pending == Rows.NONE
                        ? latest
                        : Math.clamp(rows.revision(pending), revision + 1, latest));
        rows.mark(row, Mark.ESTIMATED, true);
        return row;
    }

    private boolean mayLackWrites(int next) {
        long until =
                next == Rows.NONE
                        ? Ranges.END
                        : rows.revision(next) - (rows.is(next, Mark.ESTIMATED) ? 0 : 1);
        // If a compaction has kept a value, it has also kept the key's later writes.
        Ranges missing = rows.is(live, Mark.IN_TREE) ? lost : lostOrCompacted;
        long since = rows.revision(live) + (rows.is(live, Mark.ESTIMATED) ? 0 : 1);
        if (rows.is(live, Mark.FOLLOWED) || !missing.overlaps(since, until)) {
            return false;
        }
        return next == Rows.NONE
                || rows.created(live) == 0
                || rows.created(next) != rows.created(live)
                || rows.version(next) != rows.version(live) + 1;
    }
}
