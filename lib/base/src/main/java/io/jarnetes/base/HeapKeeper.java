package io.jarnetes.base;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Keeps the heap close to the size of its live objects. The serial collector lets the old
 * generation grow to the maximum heap size, by default a quarter of the machine's memory, before it
 * collects it. This class collects it whenever it has doubled, as Go does, as long as the pause is
 * short.
 */
public final class HeapKeeper {

    /** Smaller growth isn't worth a pause. */
    static final long LEAST_GROWTH_BYTES = 32L << 20;

    /**
     * Collecting this much takes about a fifth of a second. Above it, the collector decides by
     * itself.
     */
    static final long MOST_LIVE_BYTES = 192L << 20;

    private static final String POOL = "Tenured Gen";
    private static final Duration FIRST_CHECK = Duration.ofSeconds(4);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final LongSupplier used;
    private final LongSupplier live;
    private final Runnable collector;

    /**
     * @param used bytes of the old generation in use
     * @param live bytes that were left by its last collection; 0 before the first one
     */
    HeapKeeper(LongSupplier used, LongSupplier live, Runnable collector) {
        this.used = used;
        this.live = live;
        this.collector = collector;
    }

    /** Watches over this process if it uses the serial collector; the others need no help. */
    public static void start() {
        Thread.ofPlatform().name("heap-keeper").daemon().start(HeapKeeper::keep);
    }

    private static void keep() {
        // Waits until the start is over: most classes that this needs are loaded by then anyway.
        LockSupport.parkNanos(FIRST_CHECK.toNanos());
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals(POOL)) {
                HeapKeeper keeper =
                        new HeapKeeper(
                                () -> pool.getUsage().getUsed(),
                                () -> pool.getCollectionUsage().getUsed(),
                                System::gc);
                while (true) {
                    keeper.collectIfGrown();
                    LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
                }
            }
        }
    }

    /** Collects if the old generation has grown enough. */
    void collectIfGrown() {
        long left = live.getAsLong();
        long grown = used.getAsLong() - left;
        if (left <= MOST_LIVE_BYTES && grown > Math.max(left, LEAST_GROWTH_BYTES)) {
            collector.run();
        }
    }
}
