package io.jarnetes.backup.salvage;

import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Works out which requests in the log succeeded, and at which revisions. Replays and anchors take
 * turns, since each gives the other more to go on. Premises that lead to a contradiction are
 * dropped with all their results.
 *
 * <p>{@link Replay} evaluates each request as yes, no or maybe, and {@link Knowledge} keeps bounds
 * for the revision after each entry. The bounds start from the empty store of a new cluster, from
 * the database's applied index, and from {@link Anchors}. Where they meet, they decide the entries
 * in between. {@link ApiServerWrites} is used only if questions stay open.
 *
 * <p>Puts before the first anchor can stay uncertain, because all of them may have lost conflicts
 * with writes from before the WAL's start.
 */
final class Inference {
    /** Enough for a whole log, and to see whether the files fit together. */
    private static final int FIRST_ROUNDS = 2;

    private static final int MOST_ROUNDS = 8;

    /** Which premises are used. Each level drops one more than the level before. */
    private enum Trust {
        ALL,
        /** The store may have had keys before the WAL's first entry, as after a restore. */
        WITHOUT_EMPTY_START,
        /** The database may be wrong about the last entry that it has applied. */
        WITHOUT_APPLIED_INDEX,
        /** The database may be from another history. */
        WITHOUT_DATABASE
    }

    private final ClusterLog log;
    private final Rows rows;
    private final Database db;
    private final Progress progress;
    private final Anchors anchors;
    private Trust trust = Trust.ALL;
    private int rounds;
    private boolean usedApiServerRules;

    Inference(ClusterLog log, Rows rows, Database db, Progress progress) {
        this.log = log;
        this.rows = rows;
        this.db = db;
        this.progress = progress;
        this.anchors = new Anchors(log, rows, progress);
    }

    Knowledge solve() {
        Knowledge proved = prove();
        if (!fitsDatabase() || isDecided(proved)) {
            return proved;
        }
        ApiServerWrites apiServer = new ApiServerWrites(log, rows, progress);
        if (IntStream.range(1, log.size()).anyMatch(apiServer::includes)) {
            Knowledge known = attempt(apiServer, MOST_ROUNDS);
            if (known != null) {
                usedApiServerRules = true;
                return known;
            }
        }
        return Objects.requireNonNullElse(attempt(null, MOST_ROUNDS), proved);
    }

    /** Whether the solution relies on {@link ApiServerWrites}. */
    boolean usedApiServerRules() {
        return usedApiServerRules;
    }

    private Knowledge prove() {
        for (Trust next : Trust.values()) {
            trust = next;
            Knowledge known = attempt(null, FIRST_ROUNDS);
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

    /** Whether the files contradict each other in any way. */
    boolean droppedPremises() {
        return trust != Trust.ALL;
    }

    /** Whether the database's applied index fits the log. */
    private boolean continuesDatabase() {
        return trust.compareTo(Trust.WITHOUT_APPLIED_INDEX) < 0;
    }

    /** Whether the log and the database can be of the same history. */
    boolean fitsDatabase() {
        return trust != Trust.WITHOUT_DATABASE;
    }

    private boolean beginsEmpty() {
        return trust == Trust.ALL && log.beginsEmpty();
    }

    private int appliedStep() {
        return continuesDatabase() ? log.appliedStep() : -1;
    }

    /** Returns null after a contradiction. */
    private @Nullable Knowledge attempt(@Nullable ApiServerWrites apiServer, int mostRounds) {
        try {
            Knowledge known = premises();
            if (apiServer != null) {
                apiServer.confirmCreations(known);
            }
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
                anchor(known, apiServer);
            }
            // Without the applied index, only common values tie the log to the database.
            known.require(
                    trust != Trust.WITHOUT_APPLIED_INDEX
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

    private void anchor(Knowledge known, @Nullable ApiServerWrites apiServer) {
        if (fitsDatabase()) {
            anchors.byPages(known);
            known.linkAll();
        }
        if (apiServer != null) {
            anchors.byGuards(known, apiServer);
            known.linkAll();
        }
    }

    Replay replay(Knowledge known, Replay.Deletions deletions) {
        Replay replay = new Replay(log, rows, known, deletions);
        replay.run(beginsEmpty(), db, appliedStep(), progress);
        return replay;
    }
}
