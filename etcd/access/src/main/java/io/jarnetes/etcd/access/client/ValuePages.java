package io.jarnetes.etcd.access.client;

import io.jarnetes.base.Heap;

/** How many values a tool reads from etcd at a time. */
public final class ValuePages {
    /** A value may have 1.5 MiB, and is copied a few times in a heap that may be nearly full. */
    private static final long HEAP_BYTES_PER_VALUE = 32 << 20;

    private ValuePages() {}

    /** The limit for a range with values. */
    public static int size(int most) {
        return Heap.pageSize(HEAP_BYTES_PER_VALUE, most);
    }
}
