package io.jarnetes.etcd.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerSilenceTest {
    private final PeerSilence silence = new PeerSilence(0);

    private static long seconds(int number) {
        return TimeUnit.SECONDS.toNanos(number);
    }

    @Test
    void aPunctualTimeOutIsThePeersFault() {
        silence.heard(seconds(100));
        assertThat(silence.isPeersFault(seconds(105))).isTrue();
    }

    @Test
    void afterEachPauseThePeerGetsOneMorePeriod() {
        assertThat(silence.isPeersFault(seconds(120))).isFalse();
        silence.heard(seconds(121));
        assertThat(silence.isPeersFault(seconds(240))).isFalse();
        assertThat(silence.isPeersFault(seconds(245))).isTrue();
    }
}
