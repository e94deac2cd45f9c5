package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RhythmTest {
    private static final Duration TWO = Duration.ofSeconds(2);
    private static final Duration TEN = Duration.ofSeconds(10);

    private static long nextMillis(Duration period, Duration offset, long nowMillis) {
        long nowNanos = Duration.ofMillis(nowMillis).toNanos();
        return nowMillis + Rhythm.untilNext(period, offset, nowNanos).toMillis();
    }

    @Test
    void workThatBeginsAtDifferentTimesMeetsAtTheNextBeat() {
        assertThat(nextMillis(TWO, Duration.ZERO, 4_100)).isEqualTo(6_000);
        assertThat(nextMillis(TWO, Duration.ZERO, 5_999)).isEqualTo(6_000);
        assertThat(nextMillis(TEN, Duration.ofSeconds(6), 300)).isEqualTo(6_000);
    }

    @Test
    void workOnTheBeatWaitsAWholePeriod() {
        assertThat(nextMillis(TWO, Duration.ZERO, 6_000)).isEqualTo(8_000);
    }

    @Test
    void theClockMayBeNegative() {
        assertThat(nextMillis(TWO, Duration.ZERO, -4_100)).isEqualTo(-4_000);
    }

    @Test
    void roundsThatWereMissedInAPauseAreDropped() {
        AtomicLong nanos = new AtomicLong();
        AtomicInteger runs = new AtomicInteger();
        Runnable round = Rhythm.skippingMissed(TWO, runs::incrementAndGet, nanos::get);
        round.run();
        nanos.addAndGet(Duration.ofMinutes(2).toNanos());
        for (int i = 0; i < 60; i++) {
            round.run();
        }
        assertThat(runs).hasValue(2);
        nanos.addAndGet(TWO.toNanos());
        round.run();
        assertThat(runs).hasValue(3);
    }
}
