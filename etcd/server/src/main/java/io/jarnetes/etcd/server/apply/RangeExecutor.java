package io.jarnetes.etcd.server.apply;

import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortOrder;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortTarget;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.ReadTxn;
import io.jarnetes.etcd.storage.mvcc.StoredRange;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Executes a range with its filters, sorting and limit, like the upstream version that is followed.
 */
public final class RangeExecutor {
    private RangeExecutor() {}

    /**
     * One part of a stream. Its count includes only the keys that were read, which are at most one
     * more than the limit.
     */
    static RangeAnswer part(ReadTxn txn, RangeRequest request) {
        long limit = request.getLimit() + 1;
        RangeOptions options = new RangeOptions(limit, request.getRevision(), false, false);
        boolean indexed = isIndexed(request, ApplyRules.V3_7);
        StoredRange found =
                txn.stored(
                        Messages.range(request.getKey(), request.getRangeEnd()),
                        options.indexed(indexed).withoutTotal());
        return answer(request, found, found.kvs());
    }

    static RangeAnswer range(ReadTxn txn, RangeRequest request, ApplyRules rules) {
        boolean filtered = isFiltered(request);

        // Read one key more than requested, to find out whether there are more.
        long limit = ignoresLimit(request) || request.getLimit() <= 0 ? 0 : request.getLimit() + 1;
        StoredRange found =
                txn.stored(
                        Messages.range(request.getKey(), request.getRangeEnd()),
                        new RangeOptions(
                                        limit, request.getRevision(), request.getCountOnly(), false)
                                .indexed(isIndexed(request, rules)));
        List<StoredKeyValue> kvs = found.kvs();
        if (filtered) {
            kvs = kvs.stream().filter(kv -> passes(kv, request)).toList();
        }
        return answer(request, found, sorted(kvs, request));
    }

    private static RangeAnswer answer(
            RangeRequest request, StoredRange found, List<StoredKeyValue> kvs) {
        long limit = request.getLimit();
        boolean more = limit > 0 && kvs.size() > limit;
        List<StoredKeyValue> shown = more ? kvs.subList(0, (int) limit) : kvs;
        return new RangeAnswer(shown, request.getKeysOnly(), found.revision(), more, found.count());
    }

    /**
     * Whether the index alone answers. From 3.7 on it does so for requests of only keys, and these
     * answers have no leases.
     */
    private static boolean isIndexed(RangeRequest request, ApplyRules rules) {
        return rules == ApplyRules.V3_7
                && request.getKeysOnly()
                && request.getSortTarget() != SortTarget.VALUE;
    }

    /** Whether all keys of the range are read, whatever its limit is. */
    public static boolean ignoresLimit(RangeRequest request) {
        return isFiltered(request) || request.getSortOrder() != SortOrder.NONE;
    }

    static boolean isFiltered(RangeRequest request) {
        return request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0;
    }

    private static boolean passes(StoredKeyValue kv, RangeRequest request) {
        return within(kv.modRevision(), request.getMinModRevision(), request.getMaxModRevision())
                && within(
                        kv.createRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision());
    }

    private static boolean within(long revision, long least, long most) {
        return (least == 0 || revision >= least) && (most == 0 || revision <= most);
    }

    private static List<StoredKeyValue> sorted(List<StoredKeyValue> kvs, RangeRequest request) {
        boolean byKey = request.getSortTarget() == SortTarget.KEY;
        if (byKey && request.getSortOrder() != SortOrder.DESCEND) {
            return kvs;
        }
        Comparator<StoredKeyValue> order =
                switch (request.getSortTarget()) {
                    case VERSION -> Comparator.comparingLong(StoredKeyValue::version);
                    case CREATE -> Comparator.comparingLong(StoredKeyValue::createRevision);
                    case MOD -> Comparator.comparingLong(StoredKeyValue::modRevision);
                    case VALUE -> (a, b) -> compare(a.value(), b.value());
                    case KEY, UNRECOGNIZED -> (a, b) -> compare(a.key(), b.key());
                };
        List<StoredKeyValue> sorted = new ArrayList<>(kvs);
        sorted.sort(request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order);
        return sorted;
    }

    /** Compares unsigned bytes; a prefix comes first. */
    private static int compare(MemorySegment a, MemorySegment b) {
        long at = a.mismatch(b);
        if (at < 0) {
            return 0;
        }
        if (at == a.byteSize() || at == b.byteSize()) {
            return Long.compare(a.byteSize(), b.byteSize());
        }
        return Byte.compareUnsigned(
                a.get(ValueLayout.JAVA_BYTE, at), b.get(ValueLayout.JAVA_BYTE, at));
    }
}
