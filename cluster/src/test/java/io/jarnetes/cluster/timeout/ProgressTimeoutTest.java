package io.jarnetes.cluster.timeout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTimeoutTest {

    private long seconds;
    private long progress;
    private double slowdown = 1;
    private final ProgressTimeout timeout =
            new ProgressTimeout(
                    Duration.ofSeconds(10),
                    () -> progress,
                    () -> Duration.ofSeconds(seconds).toNanos(),
                    () -> slowdown);

    private long secondsUntilExhausted() {
        long began = seconds;
        while (!timeout.exhausted()) {
            seconds++;
        }
        return seconds - began;
    }

    @Test
    void anIdleMachineGetsTheLimit() {
        assertThat(secondsUntilExhausted()).isEqualTo(10);
    }

    @Test
    void pollingEndsWithTheConditionOrTheLimit() {
        assertThat(timeout.await(Duration.ZERO, () -> ++seconds == 3)).isTrue();
        assertThat(timeout.await(Duration.ZERO, () -> ++seconds == 100)).isFalse();
    }

    @Test
    void aBusyMachineGetsMore() {
        slowdown = 8;
        assertThat(secondsUntilExhausted()).isEqualTo(80);
        assertThat(timeout.waited()).hasSeconds(80);
    }

    @Test
    void progressBeginsTheLimitAnew() {
        for (; seconds < 1000; seconds++) {
            progress = seconds / 9;
            assertThat(timeout.exhausted()).isFalse();
        }
        assertThat(secondsUntilExhausted()).isEqualTo(9);
    }

    @Test
    void aSleepOfTheMachineCostsOneStep() {
        seconds = 3600;
        assertThat(secondsUntilExhausted()).isEqualTo(9);
    }
}
