package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Rows.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Finds the revisions of puts in the WAL. A page, or the guard of a later request, shows that a key
 * was written at some revision. If the write can't lie in a gap and only one put fits, that put is
 * anchored: it was stored at that revision.
 */
final class Anchors {
    /** Keeps the search linear for a key that is written all the time. */
    private static final int MOST_CANDIDATES = 256;

    private static final int SEVERAL = -1;

    private final ClusterLog log;
    private final Rows rows;
    private final Progress progress;
    private final int[] gaps;
    private final Column hashes = new Column();
    private final BitSet keysWithPuts = new BitSet();

    /** The rows of the puts, by key and step. */
    private final int[] byKey;

    /** The rows of the puts, by key, hash of the value, and step. */
    private final int[] byValue;

    /** The rows from pages whose puts can be recognised by their values. */
    private final BitSet witnesses = new BitSet();

    Anchors(ClusterLog log, Rows rows, Progress progress) {
        this.log = log;
        this.rows = rows;
        this.progress = progress;
        this.gaps = log.gaps();
        log.puts().forEach(row -> keysWithPuts.set(rows.key(row)));
        BitSet unrecognisable = new BitSet();
        log.valuelessPuts().forEach(row -> unrecognisable.set(rows.key(row)));
        IntStream.range(1, rows.pagesEnd())
                .filter(row -> !rows.is(row, Mark.DELETION) && rows.doubt(row) == null)
                .filter(row -> !unrecognisable.get(rows.key(row)))
                .forEach(witnesses::set);
        IntStream.concat(witnesses.stream(), log.puts()).forEach(this::hash);
        byKey = Ids.sort(log.puts().toArray(), (a, b) -> rows.key(a) - rows.key(b), progress);
        byValue = Ids.sort(byKey.clone(), (a, b) -> Long.compare(content(a), content(b)), progress);
    }

    private void hash(int row) {
        if (keysWithPuts.get(rows.key(row))) {
            progress.reached(row, rows.end());
            CRC32C crc = new CRC32C();
            crc.update(Slices.bytes(rows.value(row)));
            hashes.set(row, crc.getValue());
        }
    }

    private long content(int row) {
        return ((long) rows.key(row) << Integer.SIZE) | hashes.get(row);
    }

    private boolean gapMayHaveWritten(Knowledge known, long revision, int before) {
        int i = Ids.first(0, gaps.length, gap -> known.most(gaps[gap]) >= revision);
        return i < gaps.length && gaps[i] < before && known.mayHaveWritten(gaps[i], revision);
    }

    /** Anchors the puts whose values are in pages. */
    void byPages(Knowledge known) {
        long found = 0;
        long missed = 0;
        for (int row = witnesses.nextSetBit(0); row >= 0; row = witnesses.nextSetBit(row + 1)) {
            progress.reached(row, rows.pagesEnd());
            long revision = rows.revision(row);
            int put = putOf(known, row);
            if (!gapMayHaveWritten(known, revision, log.size())) {
                if (put > 0) {
                    known.anchor(put, revision);
                }
                if (put != Rows.NONE) {
                    found++;
                } else if (rows.is(row, Mark.IN_TREE) && revision <= known.least(log.size() - 1)) {
                    missed++;
                }
            }
        }
        // A damaged value matches no put. If most values match none, the WAL is from another
        // history.
        known.require(missed <= found);
    }

    /** The put that can have written a page's row; else {@link Rows#NONE} or {@link #SEVERAL}. */
    private int putOf(Knowledge known, int row) {
        if (!keysWithPuts.get(rows.key(row))) {
            return Rows.NONE;
        }
        long revision = rows.revision(row);
        long content = content(row);
        int start = Ids.first(0, byValue.length, i -> content(byValue[i]) >= content);
        int end = Ids.first(start, byValue.length, i -> content(byValue[i]) > content);
        int first = Ids.first(start, end, i -> known.most(log.step(byValue[i])) >= revision);
        int found = Rows.NONE;
        for (int i = first; i < end && known.least(log.step(byValue[i]) - 1) < revision; i++) {
            int put = byValue[i];
            if (i - first == MOST_CANDIDATES) {
                return SEVERAL;
            }
            if (fits(known, put, revision) && rows.value(put).mismatch(rows.value(row)) < 0) {
                if (found != Rows.NONE) {
                    return SEVERAL;
                }
                found = put;
                known.twins.set(put, row);
            }
        }
        return found;
    }

    private boolean fits(Knowledge known, int put, long revision) {
        int step = log.step(put);
        return known.stored(put) != Truth.NO
                && log.guard(step) < revision
                && known.mayHaveWritten(step, revision);
    }

    /** Anchors puts by an API server's later guards, which name revisions that their keys had. */
    void byGuards(Knowledge known, ApiServerWrites apiServer) {
        BitSet open = new BitSet();
        int[] writesUpTo = new int[log.size()];
        for (int step = 1; step < log.size(); step++) {
            progress.reached(step, log.size());
            writesUpTo[step] = writesUpTo[step - 1] + (known.wrote(step) == Truth.YES ? 1 : 0);
            if (log.guard(step) > 0 && apiServer.includes(step)) {
                known.bound(step - 1, log.guard(step), Ranges.END);
                if (!byGuard(known, step, writesUpTo)) {
                    open.set(step);
                }
            }
        }
        // An anchor shows that the gap before it ended earlier, which may decide an older guard.
        IntBinaryOperator newestFirst = (a, b) -> Long.compare(log.guard(b), log.guard(a));
        for (int step : Ids.sort(open.stream().toArray(), newestFirst, progress)) {
            byGuard(known, step, writesUpTo);
        }
    }

    /** Returns whether this step's guard has anchored a put. */
    private boolean byGuard(Knowledge known, int step, int[] writesUpTo) {
        long revision = log.guard(step);
        int put =
                gapMayHaveWritten(known, revision, step)
                        ? SEVERAL
                        : putBefore(known, log.firstRow(step), revision);
        known.require(put != Rows.NONE);
        if (put != SEVERAL) {
            known.anchor(put, revision);
            int at = log.step(put);
            limitGap(known, at, revision - writesUpTo[at - 1] + writesUpTo[gapBefore(at)]);
        }
        return put != SEVERAL;
    }

    /** Like {@link #putOf}, for the revision that the compare in this row names. */
    private int putBefore(Knowledge known, int row, long revision) {
        int key = rows.key(row);
        int end =
                Ids.first(
                        0,
                        byKey.length,
                        i ->
                                rows.key(byKey[i]) > key
                                        || (rows.key(byKey[i]) == key && byKey[i] > row));
        List<Integer> candidates = new ArrayList<>();
        for (int i = end - 1; i >= 0 && rows.key(byKey[i]) == key; i--) {
            if (known.most(log.step(byKey[i])) < revision) {
                break;
            }
            if (end - i > MOST_CANDIDATES) {
                return SEVERAL;
            }
            if (fits(known, byKey[i], revision)) {
                candidates.add(byKey[i]);
            }
        }
        // The key had all the guards' revisions, so an update must have started from the newest.
        long newest = candidates.stream().mapToLong(this::guardOf).max().orElse(0);
        candidates.removeIf(put -> guardOf(put) > 0 && guardOf(put) < newest);
        if (candidates.isEmpty()) {
            return Rows.NONE;
        }
        return candidates.size() == 1 ? candidates.getFirst() : SEVERAL;
    }

    private long guardOf(int put) {
        return log.guard(log.step(put));
    }

    /** Notes that all gaps before this step ended before this revision. */
    private void limitGap(Knowledge known, int step, long laterRevision) {
        int i = log.isGap(step) ? -1 : Arrays.binarySearch(gaps, gapBefore(step));
        for (; i >= 0 && known.most(gaps[i]) >= laterRevision; i--) {
            known.bound(gaps[i], 1, laterRevision - 1);
        }
    }

    private int gapBefore(int step) {
        return gaps[Ids.first(0, gaps.length, i -> gaps[i] > step) - 1];
    }
}
