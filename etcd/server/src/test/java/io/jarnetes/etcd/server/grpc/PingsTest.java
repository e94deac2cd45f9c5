package io.jarnetes.etcd.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.grpc.Pings.Due;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PingsTest {
    private final Pings pings =
            new Pings(
                    new GrpcLimits(
                            1, 1, Duration.ofNanos(5), Duration.ofNanos(100), Duration.ofNanos(20)),
                    0);

    @Test
    void silenceCountsFromWhatWasHeardLast() {
        pings.heard(30);
        assertThat(pings.check(100)).isEqualTo(Due.NOTHING);
        assertThat(pings.nanosUntilCheck(100)).isEqualTo(30);
        assertThat(pings.check(130)).isEqualTo(Due.PING);
        pings.heard(140);
        assertThat(pings.check(150)).isEqualTo(Due.NOTHING);
        assertThat(pings.check(240)).isEqualTo(Due.PING);
        assertThat(pings.check(259)).isEqualTo(Due.NOTHING);
        assertThat(pings.check(260)).isEqualTo(Due.CLOSE);
    }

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
