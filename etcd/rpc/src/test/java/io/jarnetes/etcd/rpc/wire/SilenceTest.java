package io.jarnetes.etcd.rpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.rpc.wire.Silence.Due;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SilenceTest {
    @Test
    void silenceCountsFromWhatWasHeardLast() {
        Silence silence = new Silence(Duration.ofNanos(100), Duration.ofNanos(20), 0);
        silence.heard(30);
        assertThat(silence.check(100)).isEqualTo(Due.NOTHING);
        assertThat(silence.nanosUntilCheck(100)).isEqualTo(30);
        assertThat(silence.check(130)).isEqualTo(Due.PING);
        silence.heard(140);
        assertThat(silence.check(150)).isEqualTo(Due.NOTHING);
        assertThat(silence.check(240)).isEqualTo(Due.PING);
        assertThat(silence.check(259)).isEqualTo(Due.NOTHING);
        assertThat(silence.check(260)).isEqualTo(Due.CLOSE);
    }
}
