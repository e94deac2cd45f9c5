package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HeapKeeperTest {
    private static final long MIB = 1 << 20;

    private HeapKeeper keeper = new HeapKeeper(Long.MAX_VALUE);

    private boolean collects(long usedMib, long liveMib) {
        return keeper.shouldCollect(usedMib * MIB, liveMib * MIB);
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
    void aHeapAboveTheLimitIsLeftToTheCollector() {
        keeper = new HeapKeeper(192 * MIB);
        assertThat(collects(400, 192)).isTrue();
        assertThat(collects(4000, 193)).isFalse();
    }
}
