package io.jarnetes.apiserver.server.storage.etcd;

import io.jarnetes.base.Heap;
import java.util.List;

/**
 * How many keys a scan asks for at a time. etcd limits a range only by its number of keys, but an
 * object can have a hundred bytes or a million. Large pages need much memory and delay other calls
 * on the connection. Small pages are slow, because etcd counts all remaining keys for each page.
 */
public final class PageSizes {
    private static final int MAX_KEYS = 5_000;

    /** The largest page for loading a cache. Sizes are unknown, so each value could be 1 MiB. */
    public static final long SCAN_KEYS = Heap.pageSize(8 << 20, MAX_KEYS);

    /** The first page is short, because the size of the objects isn't known yet. */
    public static final long FIRST_KEYS = Math.min(100, SCAN_KEYS);

    private static final long TARGET_BYTES = 4 << 20;

    private static final int HEAP_PART = 128;

    private PageSizes() {}

    /** The most keys that are safe to read at once, because large values may follow small ones. */
    public static long mostKeys(long largestBytes) {
        return Heap.pageSize(HEAP_PART * Math.max(1, largestBytes), MAX_KEYS);
    }

    /** The size of the page after this one, assuming that its objects are about as large. */
    public static long keysAfter(List<EtcdKv.Kv> page) {
        long bytes = 0;
        for (EtcdKv.Kv kv : page) {
            bytes += kv.key().length() + kv.value().length;
        }
        return Math.clamp(TARGET_BYTES * page.size() / bytes, 1, MAX_KEYS);
    }
}
