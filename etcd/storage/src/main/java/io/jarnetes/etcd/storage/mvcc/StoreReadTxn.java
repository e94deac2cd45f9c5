package io.jarnetes.etcd.storage.mvcc;

import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.View;
import io.jarnetes.etcd.storage.mvcc.index.KeyHistory;
import io.jarnetes.etcd.storage.mvcc.index.KeyIndex;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import io.jarnetes.etcd.storage.mvcc.watch.History;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** A view at the revision that was current when it was opened. */
final class StoreReadTxn implements ReadTxn, History {
    private final KeyIndex index;
    private final View view;
    private final long revision;
    private final long compactRevision;
    private final OperationCounts counts;

    StoreReadTxn(
            KeyIndex index,
            View view,
            long revision,
            long compactRevision,
            OperationCounts counts) {
        this.index = index;
        this.view = view;
        this.revision = revision;
        this.compactRevision = compactRevision;
        this.counts = counts;
    }

    @Override
    public StoredRange stored(KeyRange range, RangeOptions options) {
        counts.range();
        return stored(index, view, revision, compactRevision, range, options);
    }

    static StoredRange stored(
            KeyIndex index,
            View view,
            long current,
            long compacted,
            KeyRange range,
            RangeOptions options) {
        if (options.revision() > current) {
            throw new MvccException(MvccException.Code.FUTURE_REVISION);
        }
        long at = options.revision() <= 0 ? current : options.revision();
        if (at < compacted) {
            throw new MvccException(MvccException.Code.COMPACTED);
        }
        if (options.countOnly()) {
            return new StoredRange(List.of(), current, index.count(range, at));
        }
        if (options.indexed()) {
            return indexed(index, view, current, at, range, options);
        }
        if (range.single()) {
            Revision found = index.get(range.key(), at);
            return found == null
                    ? new StoredRange(List.of(), current, 0)
                    : new StoredRange(List.of(load(view, found)), current, 1);
        }
        List<StoredKeyValue> kvs = new ArrayList<>();
        index.visit(
                range,
                at,
                (_, found) -> {
                    kvs.add(load(view, found));
                    return isWithin(options, kvs.size());
                });
        return new StoredRange(kvs, current, count(index, range, at, options, kvs.size()));
    }

    private static long count(
            KeyIndex index, KeyRange range, long at, RangeOptions options, int read) {
        return options.total() && !isWithin(options, read) ? index.count(range, at) : read;
    }

    private static boolean isWithin(RangeOptions options, long count) {
        return options.limit() <= 0 || count < options.limit();
    }

    /**
     * Answers from the index without reading the database, except for keys whose first revisions
     * are compacted and therefore missing in the index.
     */
    private static StoredRange indexed(
            KeyIndex index,
            View view,
            long current,
            long at,
            KeyRange range,
            RangeOptions options) {
        List<StoredKeyValue> kvs = new ArrayList<>();
        index.visitPuts(
                range,
                at,
                (key, put) -> {
                    kvs.add(keyAlone(view, key, put));
                    return isWithin(options, kvs.size());
                });
        return new StoredRange(kvs, current, count(index, range, at, options, kvs.size()));
    }

    private static StoredKeyValue keyAlone(View view, byte[] key, KeyHistory.Seen put) {
        long created = put.created();
        long version = put.version();
        if (version == 0) {
            StoredKeyValue found = load(view, put.revision());
            created = found.createRevision();
            version = found.version();
        }
        KeyValue kv =
                new KeyValue(key, created, put.revision().main(), version, KeyValue.NO_BYTES, 0);
        return KeyValueCodec.read(MemorySegment.ofArray(KeyValueCodec.encode(kv)));
    }

    private static StoredKeyValue load(View view, Revision revision) {
        StoredKeyValue found =
                view.read(
                        Bucket.KEY,
                        Revision.encode(revision.main(), revision.sub(), false),
                        KeyValueCodec::read);
        if (found == null) {
            throw new IllegalStateException(
                    "revision "
                            + revision.main()
                            + "/"
                            + revision.sub()
                            + " is in the index but not in the db; restore this member from a"
                            + " snapshot or from its peers");
        }
        return found;
    }

    /** The hash up to {@code at}; see {@link Mvcc#hashByRev}. */
    KeyValueHash hash(long at) {
        if (at > 0 && at < compactRevision) {
            throw new MvccException(MvccException.Code.COMPACTED);
        }
        if (at > revision) {
            throw new MvccException(MvccException.Code.FUTURE_REVISION);
        }
        long upTo = at == 0 ? revision : at;
        KeyValueHasher hasher =
                new KeyValueHasher(
                        compactRevision,
                        upTo,
                        index.anySeenAt(upTo),
                        (value, found) ->
                                index.isSeenAt(KeyValueCodec.decodeKey(value), found, upTo));
        view.scanStored(
                Bucket.KEY,
                Revision.encode(0),
                Revision.encode(upTo + 1),
                (key, value) -> {
                    hasher.add(key, value);
                    return true;
                });
        return hasher.value();
    }

    @Override
    public void changes(long from, long to, ChangeVisitor visitor) {
        view.scanStored(
                Bucket.KEY,
                Revision.encode(Math.max(0, from)),
                Revision.encode(to + 1),
                (key, value) -> {
                    long main = Revision.decode(key).main();
                    return visitor.visit(main, Revision.isTombstone(key), value);
                });
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public long firstRevision() {
        return compactRevision;
    }

    @Override
    public void close() {
        view.close();
    }
}
