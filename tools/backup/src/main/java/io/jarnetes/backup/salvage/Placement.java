package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Provenance.Doubt;
import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.backup.salvage.Rows.Mark;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Gives the WAL's writes their places in the history: known revisions, or else estimates. */
final class Placement {
    private final ClusterLog log;
    private final Rows rows;
    private final Database db;
    private final Inference inference;
    private final Knowledge known;
    private final int[] gaps;
    private final Column estimates = new Column();

    /** For each key, its oldest revision in the tree; 0 for none. */
    private final Column oldestInTree = new Column();

    /** For each key, how many more undecided deletions get a row. */
    private final Column allowance = new Column();

    /** The keys that had more undecided deletions than their allowance. */
    private final BitSet overflowed = new BitSet();

    Placement(ClusterLog log, Rows rows, Database db, Progress progress) {
        this.log = log;
        this.rows = rows;
        this.db = db;
        this.gaps = log.gaps();
        this.inference = new Inference(log, rows, db, progress);
        this.known = inference.solve();
    }

    /** Returns the last replay, which has the leases and alarms. */
    Replay place(List<String> notes) {
        for (int row = db.endRow - 1; row >= db.firstRow; row--) {
            oldestInTree.set(rows.key(row), rows.revision(row));
        }
        for (int row = 1; row < rows.end(); row++) {
            allowance.set(rows.key(row), allowance.get(rows.key(row)) + 2);
        }
        estimate();
        Replay replay = inference.replay(known, this::deletion);
        log.puts().forEach(row -> put(row, !replay.unknownValues.get(row)));
        if (replay.skippedDeletions()) {
            overflowed.set(0, rows.keyCount());
            notes.add("The WAL has too many requests for ranges of keys to follow them all.");
        }
        markRevoked(replay.revoked);
        if (!log.beginsEmpty()) {
            notes.add(beginning());
        }
        if (inference.usedApiServerRules()) {
            notes.add(
                    "Which of the WAL's requests succeeded was deduced from how an API server writes. That can be wrong if another program has written its keys.");
        }
        if (inference.droppedPremises()) {
            notes.add(
                    "The WAL doesn't fit the database: they may be of different times or clusters.");
        }
        return replay;
    }

    private String beginning() {
        int lastLost = (int) IntStream.range(1, log.size()).takeWhile(log::isGap).count();
        return "The WAL begins at revision %d%s. Values that were written earlier can only come from the database or an older backup."
                .formatted(known.least(lastLost) + 1, known.isExact(lastLost) ? "" : " or later");
    }

    /** Estimates revisions as if undecided requests succeeded and equal values were one write. */
    private void estimate() {
        Column twins = new Column();
        log.puts()
                .filter(row -> known.stored(row) != Truth.NO && known.twins.get(row) != Rows.NONE)
                .forEach(row -> twins.set(log.step(row), rows.revision(known.twins.getInt(row))));
        BitSet pinned = new BitSet();
        long newestTwin = 0;
        long estimate = 0;
        for (int step = 0; step < log.size(); step++) {
            estimate += known.wrote(step) == Truth.NO ? 0 : 1;
            // A twin that is out of order belongs to a repeated request.
            if (twins.get(step) > newestTwin) {
                newestTwin = twins.get(step);
                estimate = newestTwin;
                pinned.set(step);
            }
            estimate = Math.clamp(estimate, known.least(step), known.most(step));
            estimates.set(step, estimate);
        }
        // Failed requests were counted too, which must not move a write behind a later one.
        for (int step = log.size() - 1; step > 0; step--) {
            long latest =
                    estimates.get(step)
                            - (pinned.get(step) || known.wrote(step) == Truth.YES ? 1 : 0);
            estimates.set(
                    step - 1, Math.clamp(latest, known.least(step - 1), estimates.get(step - 1)));
        }
    }

    private void put(int row, boolean valueKnown) {
        Truth stored = known.stored(row);
        int step = log.step(row);
        boolean exact = stored == Truth.YES && known.isExact(step);
        boolean duplicate =
                !exact
                        && known.twins.get(row) != Rows.NONE
                        && (stored != Truth.YES || isInDatabase(step));
        if (stored != Truth.NO && valueKnown && !duplicate) {
            placeRow(row, step, stored, exact);
        }
    }

    private void deletion(int step, int key, Truth applied, Truth existed) {
        boolean sure = applied.and(existed) == Truth.YES;
        if (!sure) {
            // Undecided range deletes could otherwise add a row for each key, again and again.
            if (allowance.get(key) == 0) {
                overflowed.set(key);
                return;
            }
            allowance.set(key, allowance.get(key) - 1);
        }
        int row = rows.addDeletion(key, sure ? Origin.WAL : Origin.INFERRED);
        placeRow(row, step, applied, sure && known.isExact(step));
    }

    /** Whether the tree has what this step wrote, unless that was compacted. */
    private boolean isInDatabase(int step) {
        return known.most(step) <= db.revision
                && !db.lost.overlaps(known.least(step), known.most(step));
    }

    private void placeRow(int row, int step, Truth applied, boolean exact) {
        long revision = estimates.get(step);
        if (!exact && isInDatabase(step)) {
            long oldest = oldestInTree.get(rows.key(row));
            long latest = db.compacted - (rows.is(row, Mark.DELETION) ? 0 : 1);
            latest = oldest == 0 ? latest : Math.min(latest, oldest - 1);
            if (latest <= known.least(step - 1)) {
                return;
            }
            revision = Math.min(revision, latest);
        }
        rows.place(row, revision);
        rows.mark(row, Mark.ESTIMATED, !exact);
        rows.mark(row, Mark.FLOATING, !exact && !isInDatabase(step));
        rows.mark(row, Mark.FOLLOWED, step > gaps[gaps.length - 1] && !log.endsInDamage());
        if (!inference.fitsDatabase()) {
            rows.setDoubt(row, Doubt.OTHER_HISTORY);
        } else if (applied != Truth.YES) {
            rows.setDoubt(row, log.isCommitted(step) ? Doubt.UNDECIDED : Doubt.UNCOMMITTED);
        }
    }

    /** Marks values whose lease was revoked. The replay misses those that were put in a gap. */
    private void markRevoked(Map<Long, Integer> revoked) {
        for (int row = 1; row < rows.end(); row++) {
            Integer step = revoked.isEmpty() ? null : revoked.get(rows.lease(row));
            boolean ended =
                    step != null
                            && known.wrote(step) != Truth.NO
                            && known.most(step) > rows.revision(row);
            rows.mark(row, Mark.MAYBE_DELETED, ended || overflowed.get(rows.key(row)));
        }
    }

    /** Adds the revisions after the database that the log lacks, and removes those that it has. */
    void correct(Ranges missing) {
        if (!inference.fitsDatabase()) {
            return;
        }
        int last = log.size() - 1;
        for (int gap : gaps) {
            long before = gap == 0 ? 0 : known.least(gap - 1);
            missing.add(Math.max(before, db.revision) + 1, known.most(gap));
        }
        if (log.endsInDamage()) {
            missing.add(Math.max(known.least(last), db.revision) + 1, Ranges.END);
        }
        for (int i = 0; i < gaps.length; i++) {
            int end = i + 1 < gaps.length ? gaps[i + 1] - 1 : last;
            boolean toThePresent = end == last && end > gaps[i] && !log.endsInDamage();
            missing.remove(known.most(gaps[i]) + 1, toThePresent ? Ranges.END : known.least(end));
        }
    }
}
