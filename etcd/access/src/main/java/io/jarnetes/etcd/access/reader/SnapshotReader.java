package io.jarnetes.etcd.access.reader;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.View;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.lease.Lease;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads a snapshot, or the db file of a stopped member, without changing it. */
public final class SnapshotReader implements StoreReader {
    private static final Options OPENING =
            Options.DEFAULTS.withReadOnly(true).withLockTimeout(Duration.ofSeconds(1));

    private static final int PAGE_VALUES = 16;

    /** Applies what the file lacks. The changes stay in memory. */
    @FunctionalInterface
    public interface Replay {
        void applyTo(Backend backend, Mvcc store, Lessor lessor);
    }

    private final Backend backend;
    private final Lessor lessor;
    private final Mvcc store;
    private boolean closed;

    private SnapshotReader(Backend backend) {
        this.backend = backend;
        lessor = Lessor.open(backend, 1, System::nanoTime);
        store = Mvcc.open(backend, lessor);
    }

    /**
     * @throws ReadException if the file is damaged, in use, or not etcd's
     */
    public static SnapshotReader open(Path file) {
        try {
            return open(file, (_, _, _) -> {});
        } catch (DiskException | IllegalStateException e) {
            throw new ReadException(e.getMessage());
        }
    }

    /**
     * @throws DiskException if the file is damaged, in use, or not etcd's
     */
    public static SnapshotReader open(Path file, Replay replay) {
        Backend backend = database(file);
        try {
            SnapshotReader reader = new SnapshotReader(backend);
            replay.applyTo(backend, reader.store, reader.lessor);
            return reader;
        } catch (RuntimeException e) {
            backend.close();
            throw e;
        }
    }

    /** Opens the file without reading its keys. */
    public static Backend database(Path file) {
        return Backend.open(Disk.real(), file, OPENING, BackendOptions.defaults());
    }

    /** The lock keeps the file mapped while it is read. */
    private synchronized <T> T read(Supplier<T> work) {
        if (closed) {
            throw new ReadException("the file was closed");
        }
        try {
            return work.get();
        } catch (CorruptFileException e) {
            throw new ReadException(
                    ReadException.Reason.DAMAGED,
                    "the database is damaged: "
                            + e.found()
                            + "; with --salvage, `open`, `console` and `registry` read what is intact");
        } catch (MvccException | DiskException e) {
            throw new ReadException(e.getMessage());
        }
    }

    @Override
    public Position position() {
        return new Position(0, store.revision(), true);
    }

    @Override
    public @Nullable Pair get(String key, long revision) {
        KeyRange range = KeyRange.of(key.getBytes(ISO_8859_1));
        List<KeyValue> found = read(() -> store.range(range, RangeOptions.at(revision)).kvs());
        return found.isEmpty() ? null : pair(found.getFirst());
    }

    @Override
    public long keys(String prefix, long revision, Consumer<Pair> taker) {
        KeyRange range = range(prefix);
        read(() -> store.range(range, new RangeOptions(0, revision, false, true)).kvs())
                .forEach(kv -> taker.accept(pair(kv).withoutValue()));
        return revision == 0 ? store.revision() : revision;
    }

    @Override
    public void names(long revision, Consumer<String> taker) {
        // This read refuses a revision that the file doesn't have.
        long at = keys(PolledMember.FIRST_KEY, revision, _ -> {});
        store.names(at, key -> taker.accept(new String(key, ISO_8859_1)));
    }

    @Override
    public void values(String prefix, String from, long revision, Predicate<Pair> taker) {
        byte[] end = range(prefix).end();
        RangeOptions options = new RangeOptions(PAGE_VALUES, revision, false, false).withoutTotal();
        String next = from.compareTo(prefix) > 0 ? from : prefix;
        while (true) {
            KeyRange rest = new KeyRange(next.getBytes(ISO_8859_1), end);
            List<KeyValue> page = read(() -> store.range(rest, options).kvs());
            if (!page.stream().allMatch(kv -> taker.test(pair(kv))) || page.size() < PAGE_VALUES) {
                return;
            }
            next = pair(page.getLast()).key() + '\0';
        }
    }

    private static KeyRange range(String prefix) {
        return prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix.getBytes(ISO_8859_1));
    }

    @Override
    public Changes changes(long from) {
        return new Changes() {
            private long next = from;

            @Override
            public List<KeyChange> next(Duration wait) {
                if (next > store.revision()) {
                    LockSupport.parkNanos(wait.toNanos());
                    return List.of();
                }
                return read(() -> changesAt(next++));
            }

            @Override
            public void close() {}
        };
    }

    private List<KeyChange> changesAt(long revision) {
        WholeRevisions changes = new WholeRevisions();
        try (View view = backend.view()) {
            view.scanStored(
                    Bucket.KEY,
                    Revision.encode(revision),
                    Revision.encode(revision + 1),
                    (at, value) -> {
                        Pair stored = pair(KeyValueCodec.decode(value));
                        Pair after =
                                Revision.isTombstone(at)
                                        ? new Pair(stored.key(), null, 0, revision, 0, 0)
                                        : stored;
                        changes.add(new KeyChange(get(after.key(), revision - 1), after));
                        return true;
                    });
        }
        return changes.take(true);
    }

    private static Pair pair(KeyValue kv) {
        return new Pair(
                new String(kv.key(), ISO_8859_1),
                kv.value(),
                kv.createRevision(),
                kv.modRevision(),
                kv.version(),
                kv.lease());
    }

    @Override
    public Size size() {
        return read(() -> new Size(backend.size(), backend.sizeInUse()));
    }

    @Override
    public List<String> alarms() {
        return read(() -> AlarmStore.open(backend).get(AlarmStore.AlarmType.NONE)).stream()
                .map(alarm -> alarm.type().name())
                .distinct()
                .toList();
    }

    @Override
    public LeaseTime lease(long id) {
        Lease lease = lessor.lookup(id);
        return lease == null ? new LeaseTime(-1L, 0) : new LeaseTime(null, lease.ttlSeconds());
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            backend.close();
        }
    }
}
