package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.wal.LoggedRequest;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Alarm;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Compare;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Delete;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Grant;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Op;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Other;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Put;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Revoke;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Txn;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One pass over the log, which applies each request as etcd did. Unlike etcd's applier, it can
 * start from an unknown state: what depends on that stays {@link Truth#MAYBE}.
 *
 * <p>Requests for ranges have a budget of visited keys. If a deletion exceeds it, every key is
 * marked "may have been deleted".
 */
final class Replay {
    private static final long FREE_VISITS = 100_000;
    private static final long VISITS_PER_ROW = 16;

    /** Takes the deletions. Whether a put was stored is noted in the {@link Knowledge}. */
    interface Deletions {
        /**
         * @param applied whether the key is gone after this step
         * @param existed whether it was there before
         */
        void add(int step, int key, Truth applied, Truth existed);
    }

    /**
     * A put or a delete in a request.
     *
     * @param branch identifies its branch of a transaction
     * @param chosen whether the compares lead to it
     */
    private record Effect(Op op, int row, int branch, Truth chosen) {}

    /** The TTL of each lease that may exist, by lease ID. */
    final Map<Long, Long> leases = new HashMap<>();

    /** The last step that may have revoked each lease, by lease ID. */
    final Map<Long, Integer> revoked = new HashMap<>();

    /** The puts with {@code ignore_value} whose key's earlier value isn't known. */
    final BitSet unknownValues = new BitSet();

    final Refusals refusals;

    private final ClusterLog log;
    private final Rows rows;
    private final Knowledge known;
    private final Deletions deletions;
    private final List<Effect> effects = new ArrayList<>();
    private KeyStates keys;
    private int step;
    private int nextRow;
    private int branches;

    /** Undecided deletions remove no keys, so without a limit each could visit all keys again. */
    private long visitsLeft;

    private boolean skippedDeletions;

    Replay(ClusterLog log, Rows rows, Knowledge known, Deletions deletions) {
        this.log = log;
        this.rows = rows;
        this.known = known;
        this.deletions = deletions;
        this.visitsLeft = FREE_VISITS + VISITS_PER_ROW * rows.end();
        this.refusals = new Refusals(known);
        this.keys = new KeyStates(log, rows, known);
    }

    /**
     * @param appliedStep the step after which the store was like the database; -1 for none
     */
    void run(boolean beginsEmpty, Database db, int appliedStep, Progress progress) {
        forget();
        leases.putAll(db.leases);
        if (beginsEmpty) {
            keys.clearKeys();
            keys.setLeases(Set.of());
            refusals.learn(Set.of(), true);
        }
        for (step = 1; step < log.size(); step++) {
            progress.reached(step, log.size());
            known.link(step);
            Truth wrote = apply(log.request(step));
            if (log.isGap(step)) {
                forget();
            } else {
                known.learnWrote(step, wrote);
            }
            if (step == appliedStep) {
                keys.load(db);
                if (db.settingsKnown) {
                    refusals.learn(db.alarms, !db.authEnabled);
                }
            }
        }
    }

    private void forget() {
        keys = new KeyStates(log, rows, known);
        refusals.forget(step);
    }

    /** Returns whether the request raised the revision. */
    private Truth apply(LoggedRequest request) {
        Truth allowed = refusals.allows(request).and(Truth.yesOrMaybe(log.isCommitted(step)));
        switch (request.op()) {
            case Put _, Delete _, Txn _ -> {
                return write(request, allowed);
            }
            case Revoke(long lease) -> {
                return revoke(lease, surelyWrote() ? Truth.YES : allowed);
            }
            case Grant(long lease, long ttl) -> {
                if (allowed != Truth.NO && ttl <= Lessor.MAX_LEASE_TTL_SECONDS) {
                    keys.setLease(lease, keys.hasLease(lease).or(allowed));
                    leases.putIfAbsent(lease, ttl);
                }
            }
            case Alarm alarm -> refusals.change(step, alarm);
            case Other.AUTH_SWITCH -> refusals.switchAuth(step);
            case Other _ -> {}
        }
        return Truth.NO;
    }

    private boolean surelyWrote() {
        return known.wrote(step) == Truth.YES && !log.isGap(step);
    }

    private Truth write(LoggedRequest request, Truth allowed) {
        effects.clear();
        nextRow = log.firstRow(step);
        Truth valid = allowed.and(plan(request.op(), ++branches, Truth.YES));
        Set<Integer> taken = takenBranches();
        Truth wrote = Truth.NO;
        for (Effect effect : effects) {
            Truth applied = effect.chosen().and(valid);
            if (taken.contains(effect.branch())) {
                known.require(applied != Truth.NO);
                applied = Truth.YES;
            }
            if (effect.op() instanceof Put put) {
                known.learnStored(effect.row(), applied);
                wrote = wrote.or(put(put, effect.row()));
                if (applied == Truth.YES) {
                    refusals.passed(request);
                }
            } else if (effect.op() instanceof Delete delete && applied != Truth.NO) {
                wrote = wrote.or(deleteRange(rows.key(effect.row()), delete.end(), applied));
            }
        }
        long guard = log.guard(step);
        if (guard >= 0 && guard <= known.least(step - 1) && valid == Truth.YES) {
            keys.spendGuard(rows.key(log.firstRow(step)), step);
        }
        return wrote;
    }

    /** Collects the effects, and returns whether etcd's checks of the chosen ones pass. */
    private Truth plan(Op op, int branch, Truth chosen) {
        Truth valid = Truth.YES;
        switch (op) {
            case Put put -> {
                valid = keys.hasLease(put.lease());
                if (put.keepsValue() || put.keepsLease()) {
                    valid = valid.and(keys.exists(rows.key(nextRow)));
                }
                effects.add(new Effect(op, nextRow++, branch, chosen));
            }
            case Delete _ -> effects.add(new Effect(op, nextRow++, branch, chosen));
            case Txn txn -> {
                Truth holds = Truth.YES;
                for (Compare compare : txn.compares()) {
                    holds = holds.and(holds(compare, rows.key(nextRow++)));
                }
                valid =
                        planBranch(txn.success(), chosen.and(holds))
                                .and(planBranch(txn.failure(), chosen.and(holds.not())));
            }
            case Other.PAST_READ -> valid = Truth.MAYBE;
            default -> {}
        }
        return valid.or(chosen.not());
    }

    private Truth holds(Compare compare, int firstKey) {
        return visitsLeft < 0 && compare.end().byteSize() > 0
                ? Truth.MAYBE
                : keys.holds(compare, visit(firstKey, compare.end()), step);
    }

    private int[] visit(int firstKey, MemorySegment end) {
        int[] range = keys.range(firstKey, end);
        visitsLeft -= range.length;
        return range;
    }

    private Truth skipDeletion() {
        skippedDeletions = true;
        keys = new KeyStates(log, rows, known);
        return Truth.MAYBE;
    }

    /** Whether some deletions weren't followed, so that any key may be gone. */
    boolean skippedDeletions() {
        return skippedDeletions;
    }

    private Truth planBranch(List<Op> ops, Truth chosen) {
        int branch = ++branches;
        Truth valid = Truth.YES;
        for (Op op : ops) {
            valid = valid.and(plan(op, branch, chosen));
        }
        return valid;
    }

    /** The branches with an anchored put, or the only one that explains a new revision. */
    private Set<Integer> takenBranches() {
        Set<Integer> taken = new HashSet<>();
        Set<Integer> possible = new HashSet<>();
        for (Effect effect : effects) {
            if (known.stored(effect.row()) == Truth.YES) {
                taken.add(effect.branch());
            }
            if (effect.chosen() != Truth.NO) {
                possible.add(effect.branch());
            }
        }
        return surelyWrote() && possible.size() == 1 ? possible : taken;
    }

    private Truth put(Put put, int row) {
        if (known.wrote(step) == Truth.NO) {
            known.learnStored(row, Truth.NO);
        }
        Truth stored = known.stored(row);
        if (stored == Truth.NO) {
            return stored;
        }
        if (stored == Truth.YES) {
            known.learnWrote(step, stored);
            keys.setLease(put.lease(), stored);
        }
        int before = keys.row(rows.key(row));
        boolean inherits = before != Rows.NONE;
        rows.setValue(
                row,
                put.keepsValue() && inherits ? rows.value(before) : put.value(),
                put.keepsLease() && inherits ? rows.lease(before) : put.lease());
        if (put.keepsValue() && !inherits) {
            unknownValues.set(row);
        }
        setVersion(row, before);
        keys.put(row, inherits || !(put.keepsValue() || put.keepsLease()) ? stored : Truth.MAYBE);
        return stored;
    }

    private void setVersion(int row, int before) {
        long revision = known.isExact(step) ? known.least(step) : 0;
        int twin = known.twins.getInt(row);
        if (twin != Rows.NONE && rows.revision(twin) == revision) {
            rows.setVersion(row, rows.created(twin), rows.version(twin));
        } else if (log.guard(step) == 0 || keys.exists(rows.key(row)) == Truth.NO) {
            rows.setVersion(row, revision, 1);
        } else if (before != Rows.NONE && rows.version(before) > 0) {
            rows.setVersion(row, rows.created(before), rows.version(before) + 1);
        } else {
            rows.setVersion(row, 0, 0);
        }
    }

    private Truth deleteRange(int firstKey, MemorySegment end, Truth applied) {
        boolean single = end.byteSize() == 0;
        if (!single && visitsLeft < 0) {
            return skipDeletion();
        }
        boolean onlyCause = single && effects.size() == 1 && surelyWrote();
        Truth wrote = single || keys.allKeysKnown() ? Truth.NO : Truth.MAYBE;
        for (int key : visit(firstKey, end)) {
            wrote = wrote.or(delete(key, applied, onlyCause ? Truth.YES : keys.exists(key)));
        }
        return wrote;
    }

    private Truth delete(int key, Truth applied, Truth existed) {
        if (applied == Truth.MAYBE && known.wrote(step) == Truth.NO) {
            return Truth.NO;
        }
        deletions.add(step, key, applied, existed);
        keys.delete(key, applied, step);
        return applied.and(existed);
    }

    private Truth revoke(long lease, Truth allowed) {
        if (allowed.and(keys.hasLease(lease)) == Truth.NO) {
            return Truth.NO;
        }
        visitsLeft -= keys.attached(lease).size();
        if (visitsLeft < 0) {
            return skipDeletion();
        }
        Truth wrote = keys.allKeysKnown() ? Truth.NO : Truth.MAYBE;
        for (int row : keys.attached(lease)) {
            int key = rows.key(row);
            Truth exists = keys.exists(key);
            if (exists == Truth.MAYBE || keys.row(key) == row) {
                wrote = wrote.or(delete(key, allowed.and(exists), exists));
            }
        }
        keys.setLease(lease, allowed.not());
        keys.mayHaveRevoked(step);
        revoked.put(lease, step);
        if (allowed == Truth.YES) {
            leases.remove(lease);
        }
        return wrote;
    }
}
