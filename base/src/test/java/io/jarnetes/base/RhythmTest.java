package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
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
}
