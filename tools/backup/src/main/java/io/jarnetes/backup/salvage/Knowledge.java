package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.storage.wal.LoggedRequest.Alarm;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What has been concluded about the log: bounds for the store's revision after each step, which
 * steps wrote anything, and which puts were stored. It only grows.
 */
final class Knowledge {
    /** The premises don't fit together. */
    static final class ContradictionException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ContradictionException() {
            super(null, null, false, false);
        }
    }

    private final class Answers {
        private final BitSet yes = new BitSet();
        private final BitSet no = new BitSet();

        Truth get(int id) {
            return no.get(id) ? Truth.NO : Truth.yesOrMaybe(yes.get(id));
        }

        void learn(int id, Truth answer) {
            if (!frozen && answer != Truth.MAYBE && answer != get(id)) {
                require(get(id) == Truth.MAYBE);
                (answer == Truth.YES ? yes : no).set(id);
                conclusions++;
            }
        }
    }

    /** The alarms from a step on, until the next gap or change of the alarms. */
    final Map<Integer, Set<Alarm>> alarmsFrom = new HashMap<>();

    /** Authentication was off from each of these steps until the next gap or switch. */
    final BitSet authOffFrom = new BitSet();

    /** For a put's row, the row of a page that has the same value, and a revision that fits. */
    final Column twins = new Column();

    private final ClusterLog log;
    private final long[] least;
    private final long[] most;
    private final Answers wrote = new Answers();
    private final Answers stored = new Answers();
    private long conclusions;
    private boolean frozen;

    Knowledge(ClusterLog log) {
        this.log = log;
        least = new long[log.size()];
        most = new long[log.size()];
        Arrays.fill(least, 1);
        Arrays.fill(most, Ranges.END);
    }

    /** From now on, a replay only follows the conclusions, and adds none. */
    void freeze() {
        frozen = true;
    }

    void require(boolean consistent) {
        if (!consistent && !frozen) {
            throw new ContradictionException();
        }
    }

    /** A number that rises with each new conclusion. */
    long size() {
        return conclusions + alarmsFrom.size() + authOffFrom.cardinality();
    }

    long least(int step) {
        return least[step];
    }

    long most(int step) {
        return most[step];
    }

    boolean isExact(int step) {
        return least[step] == most[step];
    }

    boolean mayHaveWritten(int step, long revision) {
        return (step == 0 || least[step - 1] < revision) && revision <= most[step];
    }

    void bound(int step, long atLeast, long atMost) {
        if (!frozen && (atLeast > least[step] || atMost < most[step])) {
            least[step] = Math.max(least[step], atLeast);
            most[step] = Math.min(most[step], atMost);
            require(least[step] <= most[step]);
            conclusions++;
        }
    }

    Truth wrote(int step) {
        return wrote.get(step);
    }

    void learnWrote(int step, Truth answer) {
        wrote.learn(step, answer);
        link(step);
    }

    Truth stored(int row) {
        return stored.get(row);
    }

    void learnStored(int row, Truth answer) {
        stored.learn(row, answer);
    }

    /** Notes that a put was stored at this revision. */
    void anchor(int row, long revision) {
        learnStored(row, Truth.YES);
        bound(log.step(row), revision, revision);
        learnWrote(log.step(row), Truth.YES);
    }

    /** Narrows the bounds of this step and the one before: a write adds 1 to the revision. */
    void link(int step) {
        long min = wrote(step) == Truth.YES ? 1 : 0;
        long max = wrote(step) == Truth.NO ? 0 : log.width(step);
        bound(step, least[step - 1] + min, most[step - 1] + max);
        bound(
                step - 1,
                least[step] - max,
                most[step] == Ranges.END ? Ranges.END : most[step] - min);
        if (least[step] > most[step - 1]) {
            wrote.learn(step, Truth.YES);
        } else if (most[step] == least[step - 1]) {
            wrote.learn(step, Truth.NO);
        }
    }

    void linkAll() {
        for (int step = 1; step < log.size(); step++) {
            link(step);
        }
        for (int step = log.size() - 1; step > 0; step--) {
            link(step);
        }
    }
}
