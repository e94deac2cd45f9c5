package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HeapKeeperTest {
    private static final long MIB = 1 << 20;

    private HeapKeeper keeper = new HeapKeeper(Long.MAX_VALUE);
    private long allocated;

    private boolean collects(long usedMib, long liveMib) {
        return keeper.shouldCollect(usedMib * MIB, liveMib * MIB, allocated);
    }

    /** Counts the collections of a heap that doesn't grow. */
    private int collections(long heapMib, int seconds, long mibPerSecond) {
        int count = 0;
        for (int i = 0; i < seconds; i++) {
            allocated += mibPerSecond * MIB;
            count += collects(heapMib, heapMib) ? 1 : 0;
        }
        return count;
    }

    @Test
    void aSmallHeapGrowsALittle() {
        assertThat(collects(32, 0)).isFalse();
        assertThat(collects(33, 0)).isTrue();
        assertThat(collects(42, 10)).isFalse();
        assertThat(collects(43, 10)).isTrue();
    }

    @Test
    void aLargerHeapDoubles() {
        assertThat(collects(2000, 1000)).isFalse();
        assertThat(collects(2001, 1000)).isTrue();
    }

    @Test
    void aLargeHeapIsCollectedOnceAfterHeavyWork() {
        assertThat(collections(1000, 125, 400)).isZero();
        assertThat(collections(1000, 20, 15)).isOne();
        assertThat(collections(1000, 3600, 15)).isZero();
    }

    @Test
    void lightWorkAfterAnIdleHourCausesNoPause() {
        assertThat(collections(1000, 3600, 15)).isZero();
        assertThat(collections(1000, 3, 400)).isZero();
        assertThat(collections(1000, 60, 15)).isZero();
    }

    @Test
    void aSmallHeapHasNothingToGiveBack() {
        assertThat(collections(100, 120, 400)).isZero();
        assertThat(collections(100, 60, 1)).isZero();
    }

    @Test
    void aHeapAboveTheLimitIsLeftToTheCollector() {
        keeper = new HeapKeeper(192 * MIB);
        assertThat(collects(400, 192)).isTrue();
        assertThat(collects(4000, 193)).isFalse();
        assertThat(collections(1000, 120, 400)).isZero();
        assertThat(collections(1000, 60, 1)).isZero();
    }
}
