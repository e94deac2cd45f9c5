package io.jarnetes.base;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/**
 * What can be known about the live objects of a heap, from the cheapest figure to the exact one.
 */
public interface Heap {

    /** The size that was set with {@code -Xmx}, or chosen by the JVM. */
    long sizeBytes();

    /** The part of that size which objects can occupy. */
    long usableBytes();

    /** Live objects and all garbage. Loads no classes. */
    long usedBytes();

    /** Whatever has survived a collection, including what has become garbage since. */
    long survivedBytes();

    /** What the last collection of each generation has left. Exact after {@link #collect}. */
    long leftBytes();

    /** Collects all garbage, which may stop the process for about two seconds for each GiB. */
    void collect();

    /** Whether this much may be live, as far as is known without a collection. */
    default boolean mayHold(long bytes) {
        return usedBytes() >= bytes && survivedBytes() >= bytes;
    }

    static Heap ofThisProcess() {
        return new OfJvm();
    }

    /**
     * The limit for a list or range. These can't be limited in bytes, so a small heap must ask for
     * few items at a time.
     *
     * @param heapBytesPerItem allows for the largest item and its copies in a nearly full heap
     */
    static int pageSize(long heapBytesPerItem, int most) {
        return Math.clamp(Runtime.getRuntime().maxMemory() / heapBytesPerItem, 1, most);
    }

    /** Rounds up, for messages. */
    static long mebibytes(long bytes) {
        return Math.ceilDiv(bytes, 1 << 20);
    }

    /** The environment variable that gives a process a heap of this size. */
    static String setting(long bytes) {
        return "JAVA_TOOL_OPTIONS=-Xmx" + mebibytes(bytes) + "m";
    }

    /** Works with any collector, because it knows no pool by name. */
    final class OfJvm implements Heap {
        private final Runtime runtime = Runtime.getRuntime();

        private OfJvm() {}

        @Override
        public long sizeBytes() {
            try {
                var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
                return jvm == null
                        ? usableBytes()
                        : Long.parseLong(jvm.getVMOption("MaxHeapSize").getValue());
            } catch (IllegalArgumentException e) {
                // Only HotSpot has that option.
                return usableBytes();
            }
        }

        @Override
        public long usableBytes() {
            return runtime.maxMemory();
        }

        @Override
        public long usedBytes() {
            return runtime.totalMemory() - runtime.freeMemory();
        }

        @Override
        public long survivedBytes() {
            return sum(true);
        }

        @Override
        public long leftBytes() {
            return sum(false);
        }

        private static long sum(boolean withPromoted) {
            long bytes = 0;
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                if (pool.getType() == MemoryType.HEAP) {
                    // Pools for new objects support no threshold, because they fill up by design.
                    boolean current = withPromoted && pool.isUsageThresholdSupported();
                    MemoryUsage usage = current ? pool.getUsage() : pool.getCollectionUsage();
                    bytes += usage == null ? 0 : usage.getUsed();
                }
            }
            return bytes;
        }

        @Override
        public void collect() {
            System.gc();
        }
    }
}
