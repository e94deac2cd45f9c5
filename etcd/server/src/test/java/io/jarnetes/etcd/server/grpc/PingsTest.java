package io.jarnetes.etcd.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PingsTest {
    private final Pings pings = new Pings(Duration.ofNanos(5));

    @Test
    void pingsAreAllowedAtTheIntervalAndAfterEachResponse() {
        for (int now = 0; now <= 50; now += 5) {
            assertThat(pings.isTooMany(now)).isFalse();
        }
        for (int now = 51; now <= 60; now++) {
            pings.responded();
            assertThat(pings.isTooMany(now)).isFalse();
        }
        assertThat(pings.isTooMany(61)).isFalse();
        assertThat(pings.isTooMany(62)).isFalse();
        assertThat(pings.isTooMany(63)).isTrue();
    }
}
