package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.etcd.storage.wal.LoggedRequest;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Compare;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Delete;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Op;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Other;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Put;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Result;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Target;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Txn;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The WALs of all members as one sequence of steps. A step is an entry, or a gap of unknown
 * entries. Step 0 stands for all that was stored before the first entry, as after a restore.
 *
 * <p>Each key that a request names gets a row. The rows of a step follow the request's order:
 * compares, success, failure.
 *
 * <p>An entry counts as committed if a commit index or a database covers it, and no lost record can
 * have replaced it.
 */
final class ClusterLog {
    static final long UNGUARDED = -1;

    private final Rows rows;
    private final Slices requests;
    private final Column indexes = new Column();
    private final Column firstRows = new Column();
    private final Column stepOfRow = new Column();
    private final Column guards = new Column();
    private final BitSet gaps = new BitSet();
    private final BitSet uncommitted = new BitSet();
    private final BitSet puts = new BitSet();
    private final BitSet valueless = new BitSet();
    private final long appliedIndex;
    private final boolean beginsEmpty;
    private final boolean endsInDamage;
    private int size = 1;
    private long entries;

    ClusterLog(List<MemberLog> logs, Database db, MappedFiles files, Rows rows, Progress progress) {
        this.rows = rows;
        this.requests = new Slices(files);
        this.appliedIndex = db.appliedIndex;
        this.beginsEmpty = logs.stream().anyMatch(MemberLog::beginsEmpty);
        long commit = logs.stream().mapToLong(MemberLog::commit).max().orElse(0);
        this.endsInDamage =
                !logs.isEmpty()
                        && logs.stream()
                                .allMatch(log -> log.endsInDamage() || log.commit() < commit);
        merge(logs, Math.max(commit, appliedIndex), progress);
    }

    private void merge(List<MemberLog> logs, long commit, Progress progress) {
        int[] next = new int[logs.size()];
        long total = logs.stream().mapToLong(MemberLog::size).max().orElse(0);
        Comparator<Integer> best =
                Comparator.<Integer>comparingLong(m -> logs.get(m).index(next[m]))
                        .thenComparing(m -> !logs.get(m).isCommitted(next[m]))
                        .thenComparingLong(m -> -logs.get(m).commit());
        while (true) {
            int member = -1;
            for (int m = 0; m < next.length; m++) {
                if (next[m] < logs.get(m).size() && (member < 0 || best.compare(m, member) < 0)) {
                    member = m;
                }
            }
            if (member < 0) {
                gapUpTo(commit);
                return;
            }
            MemberLog log = logs.get(member);
            int i = next[member]++;
            if (log.index(i) > indexes.get(size - 1)) {
                gapUpTo(log.index(i) - 1);
                uncommitted.set(size, !log.isCommitted(i));
                // Some entry was committed at this index, but perhaps another one.
                gaps.set(size, !log.isCommitted(i) && log.index(i) <= commit);
                add(log.index(i), log.request(i));
                progress.reached(++entries, total);
            }
        }
    }

    /** Splits the gap at the database's applied index, because the replay loads the keys there. */
    private void gapUpTo(long index) {
        for (long end : new long[] {Math.min(appliedIndex, index), index}) {
            if (end > indexes.get(size - 1)) {
                gaps.set(size);
                indexes.set(size++, end);
            }
        }
    }

    private void add(long index, MemorySegment request) {
        indexes.set(size, index);
        requests.set(size, request);
        firstRows.set(size, rows.end());
        Op op = request(size).op();
        guards.set(size, guardOf(op) + 1);
        addRows(op);
        size++;
    }

    private void addRows(Op op) {
        switch (op) {
            case Put put -> {
                int row = addRow(put.key());
                rows.setValue(row, put.value(), put.lease());
                puts.set(row);
                valueless.set(row, put.keepsValue());
            }
            case Delete delete -> addRow(delete.key());
            case Txn txn -> {
                txn.compares().forEach(compare -> addRow(compare.key()));
                txn.success().forEach(this::addRows);
                txn.failure().forEach(this::addRows);
            }
            case Other.UNREADABLE -> gaps.set(size);
            default -> {}
        }
    }

    private int addRow(MemorySegment key) {
        stepOfRow.set(rows.end(), size);
        return rows.add(key, Origin.WAL);
    }

    private static long guardOf(Op op) {
        if (!(op instanceof Txn txn)
                || txn.compares().size() != 1
                || txn.success().size() != 1
                || !txn.failure().stream().allMatch(Other.HARMLESS::equals)) {
            return UNGUARDED;
        }
        Compare compare = txn.compares().getFirst();
        boolean sameKey =
                switch (txn.success().getFirst()) {
                    case Put put -> put.key().mismatch(compare.key()) < 0;
                    case Delete delete ->
                            delete.key().mismatch(compare.key()) < 0
                                    && delete.end().byteSize() == 0
                                    && compare.number() > 0;
                    default -> false;
                };
        boolean ofRevision =
                compare.target() == Target.MOD
                        && compare.result() == Result.EQUAL
                        && compare.end().byteSize() == 0;
        return sameKey && ofRevision && compare.number() >= 0 && compare.number() < Ranges.END
                ? compare.number()
                : UNGUARDED;
    }

    /**
     * The R of a request in Kubernetes' form, "if the key's mod revision is R, write the key"; else
     * {@link #UNGUARDED}. It is 0 for a creation.
     */
    long guard(int step) {
        return guards.get(step) - 1;
    }

    LoggedRequest request(int step) {
        return LoggedRequest.parse(requests.get(step));
    }

    int size() {
        return size;
    }

    long entries() {
        return entries;
    }

    /** The number of entries that a step stands for. */
    long width(int step) {
        return indexes.get(step) - indexes.get(step - 1);
    }

    /** The last step that the database has applied; -1 if that isn't known. */
    int appliedStep() {
        return appliedIndex == 0
                ? -1
                : Ids.first(0, size, step -> indexes.get(step) >= appliedIndex);
    }

    int firstRow(int step) {
        return firstRows.getInt(step);
    }

    int step(int row) {
        return stepOfRow.getInt(row);
    }

    /** The rows of all puts, whether they were stored or not. */
    IntStream puts() {
        return puts.stream();
    }

    /** The rows of the puts that keep their key's value. */
    IntStream valuelessPuts() {
        return valueless.stream();
    }

    /** The steps that are gaps, and step 0. */
    int[] gaps() {
        return IntStream.concat(IntStream.of(0), gaps.stream()).toArray();
    }

    boolean isGap(int step) {
        return gaps.get(step);
    }

    boolean isCommitted(int step) {
        return !uncommitted.get(step);
    }

    boolean beginsEmpty() {
        return beginsEmpty;
    }

    boolean endsInDamage() {
        return endsInDamage;
    }
}
