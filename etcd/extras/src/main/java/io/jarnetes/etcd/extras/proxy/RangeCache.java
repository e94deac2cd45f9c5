package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches responses to serializable ranges, which may be stale. Like upstream's cache, it drops
 * ranges that are changed through this proxy, but doesn't notice any other changes. For any thread.
 */
final class RangeCache {
    private static final int MAX_ENTRIES = 2048;
    private static final long MAX_BYTES =
            Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 12);
    private static final int PAIR_BYTES = 128;
    private static final int MAX_ENTRY_BYTES = 1 << 20;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /**
     * @param client the identity of clients that may see the response
     */
    private record Asked(String client, RangeRequest request) {
        /** An estimate of an entry's memory. */
        long bytes(RangeResponse response) {
            return (long) PAIR_BYTES * response.getKvsCount()
                    + response.getSerializedSize()
                    + request.getSerializedSize()
                    + client.length();
        }
    }

    private final Map<Asked, RangeResponse> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;
    private long changes;

    private static Asked asked(String client, RangeRequest request) {
        return new Asked(client, request.toBuilder().setSerializable(true).build());
    }

    synchronized @Nullable RangeResponse get(String client, RangeRequest request) {
        return entries.get(asked(client, request));
    }

    synchronized int size() {
        return entries.size();
    }

    /**
     * A counter of changes. A response that was requested before a change must not be cached after
     * it.
     */
    synchronized long changes() {
        return changes;
    }

    synchronized void put(
            String client, RangeRequest request, RangeResponse response, long changesBefore) {
        Asked asked = asked(client, request);
        long size = asked.bytes(response);
        if (changesBefore != changes || size > MAX_ENTRY_BYTES) {
            return;
        }
        RangeResponse old = entries.put(asked, response);
        bytes += size - (old == null ? 0 : asked.bytes(old));
        Iterator<Map.Entry<Asked, RangeResponse>> oldest = entries.entrySet().iterator();
        while (entries.size() > MAX_ENTRIES || bytes > MAX_BYTES) {
            var entry = oldest.next();
            bytes -= entry.getKey().bytes(entry.getValue());
            oldest.remove();
        }
    }

    /**
     * Drops all ranges that contain one of these keys.
     *
     * @param end empty for one key, a zero byte for all from {@code key} on
     */
    synchronized void changed(ByteString key, ByteString end) {
        changes++;
        forget(key, end);
    }

    private void forget(ByteString key, ByteString end) {
        entries.entrySet()
                .removeIf(entry -> {
                    RangeRequest r = entry.getKey().request();
                    boolean touched =
                            begins(r.getKey(), key, end)
                                    && begins(key, r.getKey(), r.getRangeEnd());
                    bytes -= touched ? entry.getKey().bytes(entry.getValue()) : 0;
                    return touched;
                });
    }

    /** Whether a range doesn't end before {@code at}, where another range begins. */
    private static boolean begins(ByteString at, ByteString key, ByteString end) {
        var order = ByteString.unsignedLexicographicalComparator();
        return end.equals(ZERO)
                || (end.isEmpty() ? order.compare(at, key) <= 0 : order.compare(at, end) < 0);
    }

    /** Drops ranges at revisions that are compacted. */
    synchronized void compacted(long revision) {
        changes++;
        entries.entrySet()
                .removeIf(entry -> {
                    long read = entry.getKey().request().getRevision();
                    boolean gone = read > 0 && read < revision;
                    bytes -= gone ? entry.getKey().bytes(entry.getValue()) : 0;
                    return gone;
                });
    }
}
