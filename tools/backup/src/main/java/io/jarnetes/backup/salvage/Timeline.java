package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Provenance.Doubt;
import io.jarnetes.backup.salvage.Rows.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The salvaged history, indexed by key and by revision. */
final class Timeline {
    /** See {@link Reconciler#corrected}. */
    final long corrected;

    private final Rows rows;
    private final Column byKey = new Column();

    /** For each key, where its rows begin in {@link #byKey}. */
    private final Column starts = new Column();

    /** For each key, the rows that may be from another history. They are in neither index. */
    private final Map<Integer, List<Integer>> foreign = new HashMap<>();

    private final int[] byRevision;
    private int size;

    /** See {@link Reconciler} for the ranges. */
    Timeline(Rows rows, Database db, Ranges lost, Ranges lostOrCompacted, Progress progress) {
        this.rows = rows;
        BitSet kept = new BitSet();
        IntConsumer keep =
                row -> {
                    if (rows.doubt(row) == Doubt.OTHER_HISTORY) {
                        foreign.computeIfAbsent(rows.key(row), _ -> new ArrayList<>()).add(row);
                    } else {
                        byKey.set(size++, row);
                        kept.set(row);
                    }
                };
        Reconciler reconciler = new Reconciler(rows, db, lost, lostOrCompacted, keep);
        reconcile(reconciler, progress);
        corrected = reconciler.corrected();
        byRevision = Ids.sort(kept.stream().toArray(), this::compareRevisions, progress);
    }

    private void reconcile(Reconciler reconciler, Progress progress) {
        int[] found =
                Ids.sort(
                        groupedByKey(),
                        (a, b) ->
                                rows.key(a) == rows.key(b)
                                        ? compareRevisions(a, b)
                                        : rows.key(a) - rows.key(b),
                        progress);
        for (int key = 0, to = 0; key < rows.keyCount(); key++) {
            progress.reached(key, rows.keyCount());
            int from = to;
            while (to < found.length && rows.key(found[to]) == key) {
                to++;
            }
            reconciler.reconcile(found, from, to);
            starts.set(key + 1, size);
        }
    }

    /** A counting sort by key, so that the merge sort after it has little to do. */
    private int[] groupedByKey() {
        int[] next = new int[rows.keyCount() + 1];
        written().forEach(row -> next[rows.key(row) + 1]++);
        for (int key = 0; key < rows.keyCount(); key++) {
            next[key + 1] += next[key];
        }
        int[] grouped = new int[next[rows.keyCount()]];
        written().forEach(row -> grouped[next[rows.key(row)]++] = row);
        return grouped;
    }

    private IntStream written() {
        return IntStream.range(1, rows.end()).filter(row -> rows.is(row, Mark.WRITTEN));
    }

    private int compareRevisions(int a, int b) {
        int order = Long.compare(rows.revision(a), rows.revision(b));
        return order != 0
                ? order
                : Boolean.compare(rows.is(a, Mark.ESTIMATED), rows.is(b, Mark.ESTIMATED));
    }

    private int after(int key, long revision) {
        return Ids.first(
                starts.getInt(key),
                starts.getInt(key + 1),
                i -> rows.revision(byKey.getInt(i)) > revision);
    }

    /** A key's last write up to a revision, or {@link Rows#NONE}. */
    int at(int key, long revision) {
        int after = after(key, revision);
        return after == starts.getInt(key) ? Rows.NONE : byKey.getInt(after - 1);
    }

    /** A key's writes in a range of revisions, in order, and with those of other histories. */
    List<Integer> writes(int key, long from, long to) {
        Stream<Integer> others =
                foreign.getOrDefault(key, List.of()).stream()
                        .filter(row -> rows.revision(row) >= from && rows.revision(row) <= to);
        IntStream own = IntStream.range(after(key, from - 1), after(key, to)).map(byKey::getInt);
        return Stream.concat(others, own.boxed())
                .sorted(Comparator.comparingLong(rows::revision))
                .toList();
    }

    /** The writes of this revision, or else of the next revision that has any. */
    int[] next(long from) {
        int first = Ids.first(0, size, i -> rows.revision(byRevision[i]) >= from);
        int end = first;
        while (end < size && rows.revision(byRevision[end]) == rows.revision(byRevision[first])) {
            end++;
        }
        return Arrays.copyOfRange(byRevision, first, end);
    }

    long newestRevision() {
        return size == 0 ? 0 : rows.revision(byRevision[size - 1]);
    }

    /** All rows but the deletions. */
    IntStream values() {
        IntStream others = foreign.values().stream().flatMap(List::stream).mapToInt(row -> row);
        return IntStream.concat(Arrays.stream(byRevision), others)
                .filter(row -> !rows.is(row, Mark.DELETION));
    }

    /**
     * Counts the lost revisions since the last compaction. A restore marks the revisions that it
     * skips as compacted. If that mark is lost, a gap's width means nothing, so it counts as one.
     */
    long holes(Database db, Ranges lost) {
        boolean markKnown = db.compacted > 0 || db.appliedIndex > 0;
        long holes = 0;
        long previous = Math.max(1, db.compacted);
        for (int row : byRevision) {
            long revision = rows.revision(row);
            if (lost.overlaps(previous + 1, revision - 1)) {
                holes += markKnown ? revision - previous - 1 : 1;
            }
            previous = Math.max(previous, revision);
        }
        return holes;
    }
}
