package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Provenance.Doubt;
import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The writes that were found, and their keys. Rows and keys are ints, and each property is an
 * array, because there may be ten million of them.
 */
final class Rows {
    /** Stands for no row. */
    static final int NONE = 0;

    enum Mark {
        DELETION,
        /** The row is a part of the history, not only a request in the WAL. */
        WRITTEN,
        /** It is in the tree of the database that decides which keys exist. */
        IN_TREE,
        ESTIMATED,
        /** Its revision is an estimate that wasn't fitted to the database. */
        FLOATING,
        /** The WAL has everything that came after it. */
        FOLLOWED,
        MAYBE_OUTDATED,
        MAYBE_DELETED
    }

    private static final List<Origin> ORIGINS = List.of(Origin.values());
    private static final List<Doubt> DOUBTS = List.of(Doubt.values());
    private static final int ORIGIN_SHIFT = 8;
    private static final int DOUBT_SHIFT = 12;

    /** A page's whole {@code KeyValue}, or only the key of any other row. */
    private final Slices heads;

    private final Column flags = new Column();
    private final Column revisions = new Column();
    private final Column keys = new Column();
    private final Column rowOfKey = new Column();

    // These are only for rows from the WAL.
    private final Slices values;
    private final Column created = new Column();
    private final Column versions = new Column();
    private final Column leases = new Column();

    private int end = 1;
    private int pagesEnd = 1;
    private int keyCount;

    Rows(MappedFiles files) {
        heads = new Slices(files);
        values = new Slices(files);
    }

    /** Rows from pages are added before all others. */
    int addStored(StoredKeyValue pair, Origin origin, long revision) {
        int row = add(pair.bytes(), origin);
        place(row, revision);
        pagesEnd = end;
        return row;
    }

    int add(MemorySegment head, Origin origin) {
        heads.set(end, head);
        flags.set(end, (long) ORIGINS.indexOf(origin) << ORIGIN_SHIFT);
        return end++;
    }

    int addDeletion(int key, Origin origin) {
        int row = add(name(key), origin);
        keys.set(row, key);
        mark(row, Mark.DELETION, true);
        return row;
    }

    /** Makes a row a part of the history. */
    void place(int row, long revision) {
        revisions.set(row, revision);
        mark(row, Mark.WRITTEN, true);
    }

    /** Numbers the keys in their order. After this, only deletions can be added. */
    void numberKeys(Progress progress) {
        int[] sorted =
                Ids.sort(
                        IntStream.range(1, end).toArray(),
                        (a, b) -> Slices.compare(keyBytes(a), keyBytes(b)),
                        progress);
        for (int row : sorted) {
            if (keyCount == 0 || name(keyCount - 1).mismatch(keyBytes(row)) >= 0) {
                rowOfKey.set(keyCount++, row);
            }
            keys.set(row, keyCount - 1);
        }
    }

    private MemorySegment keyBytes(int row) {
        return row < pagesEnd ? KeyValueCodec.key(heads.get(row)) : heads.get(row);
    }

    MemorySegment name(int key) {
        return keyBytes(rowOfKey.getInt(key));
    }

    /** The first key that isn't before this name. */
    int keyFrom(MemorySegment name) {
        return Ids.first(0, keyCount, key -> Slices.compare(name(key), name) >= 0);
    }

    int keyCount() {
        return keyCount;
    }

    int end() {
        return end;
    }

    /** The first row that isn't from a page. */
    int pagesEnd() {
        return pagesEnd;
    }

    int key(int row) {
        return keys.getInt(row);
    }

    long revision(int row) {
        return revisions.get(row);
    }

    private StoredKeyValue stored(int row) {
        return KeyValueCodec.read(heads.get(row));
    }

    MemorySegment value(int row) {
        return row < pagesEnd ? stored(row).value() : values.get(row);
    }

    /** 0 if it isn't known, like {@link #version}. */
    long created(int row) {
        return row < pagesEnd ? stored(row).createRevision() : created.get(row);
    }

    long version(int row) {
        return row < pagesEnd ? stored(row).version() : versions.get(row);
    }

    long lease(int row) {
        return row < pagesEnd ? stored(row).lease() : leases.get(row);
    }

    void setValue(int row, MemorySegment value, long lease) {
        values.set(row, value);
        leases.set(row, lease);
    }

    void setVersion(int row, long createRevision, long version) {
        created.set(row, createRevision);
        versions.set(row, version);
    }

    boolean is(int row, Mark mark) {
        return (flags.get(row) & bit(mark)) != 0;
    }

    /** Adds the mark if the condition holds. */
    void mark(int row, Mark mark, boolean condition) {
        if (condition) {
            flags.set(row, flags.get(row) | bit(mark));
        }
    }

    void unmark(int row, Mark mark) {
        flags.set(row, flags.get(row) & ~bit(mark));
    }

    private static long bit(Mark mark) {
        return 1L << mark.ordinal();
    }

    Origin origin(int row) {
        return ORIGINS.get((flags.getInt(row) >> ORIGIN_SHIFT) & 0xF);
    }

    @Nullable Doubt doubt(int row) {
        int number = flags.getInt(row) >> DOUBT_SHIFT;
        return number == 0 ? null : DOUBTS.get(number - 1);
    }

    void setDoubt(int row, @Nullable Doubt doubt) {
        long number = doubt == null ? 0 : DOUBTS.indexOf(doubt) + 1;
        flags.set(row, (flags.get(row) & ((1L << DOUBT_SHIFT) - 1)) | (number << DOUBT_SHIFT));
    }

    Pair pair(int row, boolean withValue) {
        String key = Slices.text(keyBytes(row));
        if (is(row, Mark.DELETION)) {
            return new Pair(key, null, 0, revision(row), 0, 0);
        }
        StoredKeyValue page = row < pagesEnd ? stored(row) : null;
        long version = page == null ? versions.get(row) : page.version();
        return new Pair(
                key,
                withValue ? Slices.bytes(page == null ? values.get(row) : page.value()) : null,
                page == null ? created.get(row) : page.createRevision(),
                revision(row),
                // For an unknown version, 0 would mean a deletion, and 1 a creation.
                version == 0 ? 2 : version,
                page == null ? leases.get(row) : page.lease());
    }

    Provenance provenance(int row) {
        return new Provenance(
                origin(row),
                doubt(row),
                !is(row, Mark.ESTIMATED),
                is(row, Mark.MAYBE_OUTDATED),
                is(row, Mark.MAYBE_DELETED));
    }
}
