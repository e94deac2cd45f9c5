package io.jarnetes.base;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the heap close to the size of its live objects. The serial collector lets the old
 * generation grow to the maximum heap size, by default a quarter of the machine's memory, before it
 * collects it. This class collects it whenever it has doubled, as Go does.
 */
public final class HeapKeeper {

    /** Collecting this much takes about a fifth of a second. */
    public static final long SMALL_HEAP_BYTES = 192L << 20;

    /** Smaller growth isn't worth a pause. */
    private static final long LEAST_GROWTH_BYTES = 32L << 20;

    private static final String POOL = "Tenured Gen";
    private static final Duration FIRST_CHECK = Duration.ofSeconds(4);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final long mostLiveBytes;

    HeapKeeper(long mostLiveBytes) {
        this.mostLiveBytes = mostLiveBytes;
    }

    /**
     * Watches over this process if it uses the serial collector; the others need no help.
     *
     * @param mostLiveBytes a heap with more live objects is left to the collector, which pauses the
     *     process less often
     */
    public static void start(long mostLiveBytes) {
        Thread.ofPlatform().name("heap-keeper").daemon().start(new HeapKeeper(mostLiveBytes)::keep);
    }

    private void keep() {
        // Waits until the start is over: most classes that this needs are loaded by then anyway.
        LockSupport.parkNanos(FIRST_CHECK.toNanos());
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals(POOL)) {
                while (true) {
                    if (shouldCollect(
                            pool.getUsage().getUsed(), pool.getCollectionUsage().getUsed())) {
                        System.gc();
                    }
                    LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
                }
            }
        }
    }

    /**
     * @param used bytes of the old generation in use
     * @param live bytes that were left by its last collection; 0 before the first one
     */
    boolean shouldCollect(long used, long live) {
        return live <= mostLiveBytes && used - live > Math.max(live, LEAST_GROWTH_BYTES);
    }
}
