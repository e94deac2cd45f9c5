package io.jarnetes.inspect.salvage;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides as much as it can about the log. Replays and anchors take turns, since each gives the
 * other more to go on. Premises that lead to a contradiction are dropped with all their results.
 */
final class Inference {
    /** Enough for a whole log, and to see whether the files fit together. */
    private static final int FIRST_ROUNDS = 2;

    private static final int MOST_ROUNDS = 8;

    /** How much of the files is believed, from most to least. */
    private enum Trust {
        ALL,
        NO_EMPTY_BEGINNING,
        NO_APPLIED_INDEX,
        ONLY_THE_LOG
    }

    /** What is assumed about the clients if the facts leave questions open; see {@link Anchors}. */
    private enum Assumption {
        KUBERNETES,
        /** The first requests in a log are the likeliest to repeat older ones. */
        KUBERNETES_IN_SECOND_HALF,
        UNIQUE_VALUES,
        NONE
    }

    private final ClusterLog log;
    private final Rows rows;
    private final Database db;
    private final Progress progress;
    private final Anchors anchors;
    private Trust trust = Trust.ALL;
    private int rounds;

    Inference(ClusterLog log, Rows rows, Database db, Progress progress) {
        this.log = log;
        this.rows = rows;
        this.db = db;
        this.progress = progress;
        this.anchors = new Anchors(log, rows, progress);
    }

    Knowledge solve() {
        Knowledge proved = prove();
        if (fitsDatabase() && !isDecided(proved)) {
            for (Assumption assumption : Assumption.values()) {
                Knowledge known = attempt(assumption, MOST_ROUNDS);
                if (known != null) {
                    return known;
                }
            }
        }
        return proved;
    }

    private Knowledge prove() {
        for (Trust next : Trust.values()) {
            trust = next;
            Knowledge known = attempt(Assumption.NONE, FIRST_ROUNDS);
            if (known != null) {
                return known;
            }
        }
        throw new IllegalStateException("a replay without premises contradicts itself");
    }

    private boolean isDecided(Knowledge known) {
        return IntStream.range(1, log.size())
                        .allMatch(step -> known.isExact(step) || !log.isCommitted(step))
                && log.puts()
                        .noneMatch(put ->
                                known.stored(put) == Truth.MAYBE && log.isCommitted(log.step(put)));
    }

    /** Whether the log continues the database where that says it does. */
    boolean continuesDatabase() {
        return trust.compareTo(Trust.NO_APPLIED_INDEX) < 0;
    }

    /** Whether the log and the database can be of the same history. */
    boolean fitsDatabase() {
        return trust != Trust.ONLY_THE_LOG;
    }

    private boolean beginsEmpty() {
        return trust == Trust.ALL && log.beginsEmpty();
    }

    private int appliedStep() {
        return continuesDatabase() ? log.appliedStep() : -1;
    }

    /** Returns null after a contradiction. */
    private @Nullable Knowledge attempt(Assumption assumption, int mostRounds) {
        try {
            Knowledge known = premises();
            long before = -1;
            for (int round = 0;
                    round < mostRounds
                            && known.size() > before
                            && (round == 0 || !isDecided(known));
                    round++) {
                progress.begin("Replaying the WAL, pass " + ++rounds);
                before = known.size();
                replay(known, (_, _, _, _) -> {});
                known.linkAll();
                anchor(known, assumption, round == 0);
            }
            // Without the applied index, only common values tie the log to the database.
            known.require(
                    trust != Trust.NO_APPLIED_INDEX
                            || log.puts().anyMatch(put -> known.twins.get(put) != Rows.NONE));
            known.freeze();
            return known;
        } catch (Knowledge.ContradictionException _) {
            return null;
        }
    }

    private Knowledge premises() {
        Knowledge known = new Knowledge(log);
        if (beginsEmpty()) {
            known.bound(0, 1, 1);
        }
        if (appliedStep() >= 0) {
            boolean endKnown = db.wholeFrom(db.revision + 1);
            known.bound(appliedStep(), db.revision, endKnown ? db.revision : Ranges.END);
        }
        known.linkAll();
        return known;
    }

    private void anchor(Knowledge known, Assumption assumption, boolean firstRound) {
        boolean guards = assumption.compareTo(Assumption.UNIQUE_VALUES) < 0;
        if (firstRound && assumption != Assumption.NONE) {
            int from = assumption == Assumption.KUBERNETES_IN_SECOND_HALF ? log.size() / 2 : 0;
            anchors.limitGapsByPages(known, from);
            if (guards) {
                anchors.limitGapsByGuards(known, from);
            }
            known.linkAll();
        }
        if (fitsDatabase()) {
            anchors.byPages(known, assumption == Assumption.NONE);
            known.linkAll();
        }
        if (guards) {
            anchors.byGuards(known);
            known.linkAll();
        }
    }

    Replay replay(Knowledge known, Replay.Deletions deletions) {
        Replay replay = new Replay(log, rows, known, deletions);
        replay.run(beginsEmpty(), db, appliedStep(), progress);
        return replay;
    }
}
