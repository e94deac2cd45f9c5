package io.jarnetes.backup.salvage;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Rows.Mark;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.access.reader.WholeRevisions;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The history that is left in the files of one cluster's members. It has holes instead of a
 * compaction: each revision can be read, and shows the newest writes up to it that were found.
 *
 * <p>If a value from the WAL has the create revision 0, that revision and its version are unknown.
 */
public final class SalvagedStore implements StoreReader {
    /**
     * A member's files, which may be missing or damaged, but must not change while they are open.
     *
     * @param checksumWrong false if the database has no checksum, or if that was found to be right
     */
    public record Member(@Nullable Path database, @Nullable Path wal, boolean checksumWrong) {
        public Member(@Nullable Path database, @Nullable Path wal) {
            this(database, wal, false);
        }
    }

    private final MappedFiles files;
    private final Salvage.Findings found;
    private final Rows rows;
    private final Timeline timeline;
    private final long newest;
    private boolean closed;

    private SalvagedStore(MappedFiles files, Salvage.Findings found) {
        this.files = files;
        this.found = found;
        this.rows = found.rows();
        this.timeline = found.timeline();
        this.newest = Math.max(found.db().revision, timeline.newestRevision());
    }

    /**
     * @throws InspectException if nothing is found
     */
    public static SalvagedStore open(List<Member> members, Progress progress) {
        MappedFiles files = new MappedFiles();
        try {
            return new SalvagedStore(files, new Salvage(files, progress).run(members));
        } catch (OutOfMemoryError _) {
            files.close();
            throw new InspectException(
                    "there is too much to salvage for this heap; raise it with -Xmx");
        } catch (RuntimeException | Error e) {
            files.close();
            throw e;
        }
    }

    public Report report() {
        return found.report();
    }

    /** The provenance of a pair that this store has returned, with or without its value. */
    public Provenance provenance(Pair pair) {
        return read(() -> {
            List<Integer> writes = writes(pair.key(), pair.revision(), pair.revision());
            // A repeated request can have the bytes and the revision of the write that it repeats.
            for (int row : writes) {
                if (writes.size() > 1
                        && pair.value() != null
                        && !rows.is(row, Mark.ESTIMATED)
                        && rows.created(row) == pair.created()
                        && matches(row, pair)) {
                    return rows.provenance(row);
                }
            }
            // Several writes of a key can have the same estimate.
            for (int row : writes.reversed()) {
                if (writes.size() == 1 || matches(row, pair)) {
                    return rows.provenance(row);
                }
            }
            throw new IllegalArgumentException("not a write of this store: " + pair.key());
        });
    }

    private boolean matches(int row, Pair pair) {
        Pair own = rows.pair(row, pair.value() != null);
        return own.deleted() == pair.deleted() && Arrays.equals(own.value(), pair.value());
    }

    /** The lock keeps the files mapped while they are read. */
    private synchronized <T> T read(Supplier<T> work) {
        if (closed) {
            throw new ReadException("the file was closed");
        }
        return work.get();
    }

    private long resolve(long revision) {
        if (revision > newest) {
            throw new ReadException(MvccException.Code.FUTURE_REVISION.text());
        }
        return revision <= 0 ? newest : revision;
    }

    private int keyFrom(String name) {
        return read(() -> rows.keyFrom(Slices.of(name)));
    }

    /** Returns -1 if there is no such key. */
    private int find(String name) {
        int key = keyFrom(name);
        return key < rows.keyCount() && name(key).equals(name) ? key : -1;
    }

    private String name(int key) {
        return read(() -> Slices.text(rows.name(key)));
    }

    private Pair pair(int row, boolean withValue) {
        return read(() -> rows.pair(row, withValue));
    }

    private List<Integer> writes(String name, long from, long to) {
        int key = find(name);
        return key < 0 ? List.of() : timeline.writes(key, from, to);
    }

    private boolean isValue(int row) {
        return row != Rows.NONE && !rows.is(row, Mark.DELETION);
    }

    private @Nullable Pair valueAt(int key, long revision) {
        int row = key < 0 ? Rows.NONE : timeline.at(key, revision);
        return isValue(row) ? pair(row, true) : null;
    }

    /** The last write of each key with this prefix. */
    private IntStream lastWrites(String prefix, String from, long revision) {
        long at = resolve(revision);
        int first = keyFrom(from.compareTo(prefix) > 0 ? from : prefix);
        int end = Ids.first(first, rows.keyCount(), key -> !name(key).startsWith(prefix));
        return IntStream.range(first, end).map(key -> timeline.at(key, at));
    }

    @Override
    public Position position() {
        return new Position(0, newest, true);
    }

    @Override
    public @Nullable Pair get(String key, long revision) {
        return valueAt(find(key), resolve(revision));
    }

    @Override
    public long keys(String prefix, long revision, Consumer<Pair> taker) {
        lastWrites(prefix, "", revision)
                .filter(this::isValue)
                .forEach(row -> taker.accept(pair(row, false)));
        return resolve(revision);
    }

    @Override
    public void values(String prefix, String from, long revision, Predicate<Pair> taker) {
        var values = lastWrites(prefix, from, revision).filter(this::isValue).iterator();
        boolean wanted = true;
        while (wanted && values.hasNext()) {
            wanted = taker.test(pair(values.nextInt(), true));
        }
    }

    /** When a key that is gone at this revision was deleted; 0 if that isn't known. */
    public long deletion(String name, long revision) {
        int key = find(name);
        int row = key < 0 ? Rows.NONE : timeline.at(key, resolve(revision));
        return row == Rows.NONE || isValue(row) ? 0 : rows.revision(row);
    }

    /** Passes on the deletion of each key that is gone at this revision and has an older value. */
    public void deletions(String prefix, long revision, Consumer<Pair> taker) {
        lastWrites(prefix, "", revision)
                .filter(row -> rows.is(row, Mark.DELETION))
                .filter(row ->
                        timeline.writes(rows.key(row), 1, rows.revision(row)).stream()
                                .anyMatch(this::isValue))
                .forEach(row -> taker.accept(pair(row, false)));
    }

    @Override
    public Changes changes(long from) {
        return new Changes() {
            private long next = from;

            @Override
            public List<KeyChange> next(Duration wait) {
                List<KeyChange> changes = changesFrom(next);
                if (changes.isEmpty()) {
                    LockSupport.parkNanos(wait.toNanos());
                } else {
                    next = changes.getFirst().after().revision() + 1;
                }
                return changes;
            }

            @Override
            public void close() {}
        };
    }

    private List<KeyChange> changesFrom(long revision) {
        WholeRevisions changes = new WholeRevisions();
        for (int row : timeline.next(revision)) {
            changes.add(change(row));
        }
        return changes.take(true);
    }

    private KeyChange change(int row) {
        return new KeyChange(valueAt(rows.key(row), rows.revision(row) - 1), pair(row, true));
    }

    @Override
    public void replay(long after, long last, Consumer<KeyChange> taker) {
        int[] writes = timeline.next(after + 1);
        while (writes.length > 0 && rows.revision(writes[0]) <= last) {
            Arrays.stream(writes).mapToObj(this::change).forEach(taker);
            writes = timeline.next(rows.revision(writes[0]) + 1);
        }
    }

    /** Unlike the other methods, this one includes values that may be from another history. */
    @Override
    public void history(String key, Consumer<Pair> taker) {
        writes(key, 1, Ranges.END).forEach(row -> taker.accept(pair(row, true)));
    }

    @Override
    public Size size() {
        return found.db().size;
    }

    @Override
    public List<String> alarms() {
        return found.alarms();
    }

    @Override
    public LeaseTime lease(long id) {
        Long ttl = found.leases().get(id);
        return ttl == null ? new LeaseTime(-1L, 0) : new LeaseTime(null, ttl);
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            files.close();
        }
    }
}
