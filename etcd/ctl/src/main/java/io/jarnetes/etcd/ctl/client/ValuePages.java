package io.jarnetes.etcd.ctl.client;

/** A range can't be limited in bytes, so a small heap must ask for few values at a time. */
public final class ValuePages {
    /** A value may have 1.5 MiB, and is copied a few times in a heap that may be nearly full. */
    private static final long HEAP_BYTES_PER_VALUE = 32 << 20;

    private ValuePages() {}

    /** The limit for a range with values. */
    public static int size(int most) {
        return Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_VALUE, 1, most);
    }
}
