package io.jarnetes.apiserver.server.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.capacity.HeapGauge.Level;
import io.jarnetes.base.Heap;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Sizes are in MiB. The heap has 256, so it is full at 192 and exhausted at 224. */
final class HeapGaugeTest {
    private long live = 100;
    private long garbage;
    private long left;
    private long weight = 100;
    private long nanos;
    private int collections;
    private final HeapGauge gauge = new HeapGauge(new FakeHeap(), () -> weight << 20, () -> nanos);

    private final class FakeHeap implements Heap {
        @Override
        public long sizeBytes() {
            return 256 << 20;
        }

        @Override
        public long usableBytes() {
            return sizeBytes();
        }

        @Override
        public long usedBytes() {
            return sizeBytes();
        }

        @Override
        public long survivedBytes() {
            return (live + garbage) << 20;
        }

        @Override
        public long leftBytes() {
            return left << 20;
        }

        @Override
        public void collect() {
            collections++;
            garbage = 0;
            left = live;
        }
    }

    private Level afterRest() {
        gauge.follow();
        nanos += Duration.ofSeconds(7).toNanos();
        return gauge.ask();
    }

    private void fill() {
        live = 200;
        assertThat(afterRest()).isEqualTo(Level.FULL);
        collections = 0;
    }

    private void free(long size) {
        live -= size;
        garbage += size;
    }

    @Test
    void garbageNeverFillsIt() {
        garbage = 150;
        assertThat(gauge.ask()).isEqualTo(Level.ROOM);
        assertThat(afterRest()).isEqualTo(Level.ROOM);
        assertThat(afterRest()).isEqualTo(Level.ROOM);
        assertThat(collections).isOne();
    }

    @Test
    void aCollectorThatKeepsUpIsLeftAlone() {
        for (int second = 0; second < 100; second++) {
            garbage = second % 4 * 40L;
            weight++;
            nanos += Duration.ofSeconds(1).toNanos();
            assertThat(gauge.ask()).isEqualTo(Level.ROOM);
        }
        assertThat(collections).isZero();
    }

    @Test
    void aFastWriterIsStoppedWithoutARest() {
        while (gauge.ask() == Level.ROOM && live < 256) {
            live++;
            weight += new Stored(1, 1 << 20).weightBytes() >> 20;
        }
        assertThat(live).isBetween(192L, 196L);
    }

    @Test
    void aCleanUpIsNoticedWithoutARest() {
        fill();
        free(30);
        weight -= 30;
        assertThat(gauge.follow()).isEqualTo(Level.ROOM);
    }

    @Test
    void deletionsThatFreeNothingYetCauseFewCollections() {
        weight = 800;
        fill();
        for (; weight > 100; weight--) {
            assertThat(gauge.follow()).isEqualTo(Level.FULL);
        }
        assertThat(collections).isBetween(1, 6);
    }

    @Test
    void aFullHeapIsCollectedOnlyForThoseWhoAskAndOnceInARest() {
        fill();
        nanos += Duration.ofHours(1).toNanos();
        assertThat(gauge.follow()).isEqualTo(Level.FULL);
        assertThat(collections).isZero();
        for (int i = 0; i < 100; i++) {
            assertThat(gauge.ask()).isEqualTo(Level.FULL);
        }
        assertThat(collections).isOne();
    }

    @Test
    void itOpensOnlyWellBelowTheLimit() {
        fill();
        free(15);
        assertThat(afterRest()).isEqualTo(Level.FULL);
        free(15);
        assertThat(afterRest()).isEqualTo(Level.ROOM);
    }

    @Test
    void expectedGrowthLowersTheLimitToHalfAtMost() {
        gauge.expect(200 << 20);
        live = 120;
        assertThat(afterRest()).isEqualTo(Level.ROOM);
        gauge.expect(60 << 20);
        live = 160;
        assertThat(afterRest()).isEqualTo(Level.ROOM);
        live = 170;
        assertThat(afterRest()).isEqualTo(Level.FULL);
    }

    @Test
    void aFewObjectsInAnotherProgramsHeapNeedNoReserve() {
        weight = 5;
        live = 210;
        assertThat(afterRest()).isEqualTo(Level.ROOM);
        assertThat(collections).isZero();
        live = 230;
        assertThat(afterRest()).isEqualTo(Level.EXHAUSTED);
    }

    @Test
    void aStartThatOverflowsIsNoticedAtOnce() {
        weight = 0;
        live = 230;
        left = 230;
        assertThat(gauge.follow()).isEqualTo(Level.EXHAUSTED);
    }
}
