package io.jarnetes.console.store;

/** Lowers the console's limits in a small heap, which it may share with a whole cluster. */
public final class HeapShare {
    private static final double AMPLE_HEAP_BYTES = 1 << 30;

    private HeapShare() {}

    /** 1 for a heap of 1 GiB or more, and less in proportion. */
    public static double factor() {
        return Math.min(1, Runtime.getRuntime().maxMemory() / AMPLE_HEAP_BYTES);
    }
}
