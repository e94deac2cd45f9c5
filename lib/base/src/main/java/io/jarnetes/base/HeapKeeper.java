package io.jarnetes.base;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the heap close to the size of its live objects. The serial collector lets the old
 * generation grow to the maximum heap size, by default a quarter of the machine's memory, before it
 * collects it. This class collects it whenever it has doubled, as Go does.
 *
 * <p>Only such a collection gives memory back to the system, and a heap whose objects were deleted
 * doesn't double. So a large heap is also collected once when heavy work has ended. A timer would
 * pause an idle cluster again and again.
 */
public final class HeapKeeper {
    /** Collecting this much takes about a fifth of a second. */
    public static final long SMALL_HEAP_BYTES = 192L << 20;

    /** Smaller growth isn't worth a pause. */
    private static final long LEAST_GROWTH_BYTES = 32L << 20;

    /** Work is measured by the bytes that are allocated in a period of this many checks. */
    private static final int PERIOD_CHECKS = 10;

    /** Work has ended when a period allocates this many times less than the busiest one. */
    private static final int REST_FACTOR = 5;

    private static final String POOL = "Tenured Gen";
    private static final Duration FIRST_CHECK = Duration.ofSeconds(4);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final long mostLiveBytes;
    private long checks;
    private long allocatedBeforePeriod;
    private long busiestPeriod;
    private long allocatedByWork;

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
                    long used = pool.getUsage().getUsed();
                    if (shouldCollect(used, pool.getCollectionUsage().getUsed(), allocated())) {
                        System.gc();
                    }
                    LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
                }
            }
        }
    }

    private static long allocated() {
        return ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
                ? threads.getTotalThreadAllocatedBytes()
                : 0;
    }

    /**
     * Makes one check.
     *
     * @param used bytes of the old generation in use
     * @param live bytes that were left by its last collection; 0 before the first one
     * @param allocated bytes that the process has allocated since its start
     */
    boolean shouldCollect(long used, long live, long allocated) {
        long work = ++checks % PERIOD_CHECKS == 0 ? endedWork(allocated) : 0;
        boolean doubled = used - live > Math.max(live, LEAST_GROWTH_BYTES);
        // Deleting an object allocates several times its size, so less work can't have freed much.
        boolean rests = used > SMALL_HEAP_BYTES && work > 2 * used;
        return live <= mostLiveBytes && (doubled || rests);
    }

    /** Closes a period. If work has ended with it, returns what that allocated, and otherwise 0. */
    private long endedWork(long allocated) {
        long period = allocated - allocatedBeforePeriod;
        allocatedBeforePeriod = allocated;
        long work = allocatedByWork;
        boolean ended = period < busiestPeriod / REST_FACTOR;
        if (ended || period > busiestPeriod * REST_FACTOR) {
            // An idle cluster allocates too, which mustn't count towards the next work.
            busiestPeriod = 0;
            allocatedByWork = 0;
        }
        busiestPeriod = Math.max(busiestPeriod, period);
        allocatedByWork += period;
        return ended ? work : 0;
    }
}
