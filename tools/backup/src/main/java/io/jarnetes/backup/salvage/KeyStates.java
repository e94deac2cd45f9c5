package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Rows.Mark;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Compare;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Target;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** What is known about each key and lease at one step of a replay. */
final class KeyStates {
    private final ClusterLog log;
    private final Rows rows;
    private final Knowledge known;
    private final BitSet absent = new BitSet();
    private final Column current = new Column();

    /** For a key in an unknown state, a mod revision that it can't have; 0 for none. */
    private final Column excluded = new Column();

    /** Each key's last attempted creation. Whether that step won or lost, the key existed then. */
    private final Column createdAt = new Column();

    /** The only step since then that may have deleted the key; 0 for none, -1 for several. */
    private final Column deletedAt = new Column();

    /** The last step that may have revoked a lease, and so deleted any key in an unknown state. */
    private int revokedAt;

    private final Map<Long, Truth> leases = new HashMap<>();
    private final Map<Long, List<Integer>> attached = new HashMap<>();

    /** Whether no keys exist but those in the rows, and it is known which have a lease. */
    private boolean allKeysKnown;

    private boolean allLeasesKnown;

    /** At first, nothing is known. */
    KeyStates(ClusterLog log, Rows rows, Knowledge known) {
        this.log = log;
        this.rows = rows;
        this.known = known;
    }

    void clearKeys() {
        absent.set(0, rows.keyCount());
        allKeysKnown = true;
    }

    void setLeases(Set<Long> ids) {
        leases.replaceAll((_, _) -> Truth.NO);
        ids.forEach(id -> leases.put(id, Truth.YES));
        allLeasesKnown = true;
    }

    /**
     * Copies each key's state from the database, unless a lost page may have had a later write. The
     * state also shows whether the key's last request succeeded.
     */
    void load(Database db) {
        Column newest = new Column();
        for (int row = db.firstRow; row < db.endRow; row++) {
            if (db.wholeFrom(rows.revision(row) + 1)) {
                newest.set(rows.key(row), row);
            }
        }
        for (int key = 0; key < rows.keyCount(); key++) {
            int row = newest.getInt(key);
            if (row == Rows.NONE ? db.whole() : rows.is(row, Mark.DELETION)) {
                if (createdAt.get(key) > revokedAt && deletedAt.get(key) > 0) {
                    known.learnWrote(deletedAt.getInt(key), Truth.YES);
                }
                delete(key, Truth.YES, -1);
            } else if (row != Rows.NONE && (rows.doubt(row) == null || row(key) == Rows.NONE)) {
                int put = row(key);
                if (put != Rows.NONE && rows.value(put).mismatch(rows.value(row)) < 0) {
                    known.anchor(put, rows.revision(row));
                }
                put(row, Truth.yesOrMaybe(rows.doubt(row) == null));
            }
        }
        allKeysKnown |= db.whole();
        if (db.settingsKnown) {
            setLeases(db.leases.keySet());
        }
    }

    /** The row of a key's value; {@link Rows#NONE} if the key is absent or unknown. */
    int row(int key) {
        return absent.get(key) ? Rows.NONE : current.getInt(key);
    }

    Truth exists(int key) {
        return absent.get(key) ? Truth.NO : Truth.yesOrMaybe(row(key) != Rows.NONE);
    }

    boolean allKeysKnown() {
        return allKeysKnown;
    }

    void put(int row, Truth stored) {
        int key = rows.key(row);
        absent.clear(key);
        current.set(key, stored == Truth.YES ? row : Rows.NONE);
        excluded.set(key, 0);
        if (rows.lease(row) != 0) {
            attached.computeIfAbsent(rows.lease(row), _ -> new ArrayList<>()).add(row);
        }
    }

    void delete(int key, Truth deleted, int step) {
        deletedAt.set(key, deletedAt.get(key) == 0 ? step : -1);
        if (deleted == Truth.YES) {
            absent.set(key);
        }
        current.set(key, Rows.NONE);
        excluded.set(key, 0);
    }

    /** Whether this step's request won or lost, another one with the same guard will lose. */
    void spendGuard(int key, int step) {
        excluded.set(key, log.guard(step));
        if (log.guard(step) == 0) {
            createdAt.set(key, step);
            deletedAt.set(key, 0);
        }
    }

    private boolean guardFails(int key, int step) {
        long guard = log.guard(step);
        return guard == 0
                ? createdAt.get(key) > revokedAt && deletedAt.get(key) == 0
                : guard == excluded.get(key) || guard > known.most(step - 1);
    }

    void mayHaveRevoked(int step) {
        revokedAt = step;
    }

    /** The keys that may exist in a request's range. */
    int[] range(int key, MemorySegment end) {
        if (end.byteSize() == 0) {
            return absent.get(key) ? new int[0] : new int[] {key};
        }
        int to = Slices.text(end).equals("\0") ? rows.keyCount() : rows.keyFrom(end);
        return IntStream.iterate(
                        absent.nextClearBit(key), k -> k < to, k -> absent.nextClearBit(k + 1))
                .toArray();
    }

    Truth hasLease(long id) {
        return id == 0
                ? Truth.YES
                : leases.getOrDefault(id, allLeasesKnown ? Truth.NO : Truth.MAYBE);
    }

    void setLease(long id, Truth exists) {
        leases.put(id, exists);
        if (exists == Truth.NO) {
            attached.remove(id);
        }
    }

    /** The rows that were put with this lease; some have been replaced since. */
    List<Integer> attached(long lease) {
        return attached.getOrDefault(lease, List.of());
    }

    /** Evaluates a compare of the request at this step, for the keys in its {@link #range}. */
    Truth holds(Compare compare, int[] keys, int step) {
        boolean complete = allKeysKnown || compare.end().byteSize() == 0;
        if (keys.length == 0 && complete) {
            return compare.target() == Target.VALUE ? Truth.NO : within(compare, 0, 0);
        }
        Truth all = Truth.yesOrMaybe(complete);
        for (int key : keys) {
            if (row(key) != Rows.NONE) {
                all = all.and(holdsFor(compare, row(key)));
            } else {
                all = all.and(guardFails(key, step) ? Truth.NO : Truth.MAYBE);
            }
        }
        return all;
    }

    private Truth holdsFor(Compare compare, int row) {
        return switch (compare.target()) {
            case VALUE ->
                    Truth.of(accepts(compare, Slices.compare(rows.value(row), compare.value())));
            case LEASE -> within(compare, rows.lease(row), rows.lease(row));
            case VERSION -> positive(compare, rows.version(row));
            case CREATE -> positive(compare, rows.created(row));
            case MOD ->
                    row < rows.pagesEnd()
                            ? positive(compare, rows.revision(row))
                            : within(
                                    compare, known.least(log.step(row)), known.most(log.step(row)));
        };
    }

    /**
     * @param number 0 if it isn't known
     */
    private static Truth positive(Compare compare, long number) {
        return number == 0 ? within(compare, 1, Ranges.END) : within(compare, number, number);
    }

    private static Truth within(Compare compare, long least, long most) {
        int first = Long.compare(least, compare.number());
        for (int order = first; order <= Long.compare(most, compare.number()); order++) {
            if (accepts(compare, order) != accepts(compare, first)) {
                return Truth.MAYBE;
            }
        }
        return Truth.of(accepts(compare, first));
    }

    private static boolean accepts(Compare compare, int order) {
        return switch (compare.result()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
        };
    }
}
