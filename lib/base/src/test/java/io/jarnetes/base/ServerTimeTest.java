package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ServerTimeTest {

    private static final Instant NOON = Instant.parse("2026-02-28T12:00:00Z");

    private final ServerTime time = new ServerTime(() -> NOON);

    @Test
    void allClocksMoveTogether() {
        Clock clock = time.clock();
        Clock monotonic = time.monotonic();
        Instant began = monotonic.instant();
        long nanos = time.nanoTime();
        time.advance(Duration.ofDays(1));
        time.advance(Duration.ofHours(12));
        assertThat(clock.instant()).isEqualTo("2026-03-02T00:00:00Z");
        assertThat(Duration.between(began, monotonic.instant()))
                .isGreaterThanOrEqualTo(Duration.ofHours(36));
        assertThat(time.nanoTime() - nanos).isGreaterThanOrEqualTo(Duration.ofHours(36).toNanos());
    }

    @Test
    void followersAreCalledAfterEachMove() {
        AtomicInteger looks = new AtomicInteger();
        ServerTime.Following following = time.follow(looks::incrementAndGet);
        time.advance(Duration.ofNanos(1));
        time.advance(Duration.ofNanos(1));
        following.close();
        time.advance(Duration.ofNanos(1));
        assertThat(looks).hasValue(2);
    }

    @Test
    void timeNeverGoesBack() {
        assertThatThrownBy(() -> time.advance(Duration.ofSeconds(-1)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> time.advance(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(time.clock().instant()).isEqualTo(NOON);
    }
}
