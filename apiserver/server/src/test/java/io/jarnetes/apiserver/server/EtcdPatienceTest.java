package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdPatienceTest {
    private Instant now = Instant.EPOCH;

    private boolean isOverAfter(EtcdPatience patience, int seconds) {
        now = now.plusSeconds(seconds);
        return patience.isOver();
    }

    @Test
    void withoutAListenerItEndsAfterAMinute() {
        EtcdPatience patience =
                new EtcdPatience(List.of("http://127.0.0.1:0"), () -> now, limit -> limit);
        assertThat(isOverAfter(patience, 59)).isFalse();
        assertThat(isOverAfter(patience, 2)).isTrue();
    }

    @Test
    void aMemberThatListensGetsTenMinutes() throws IOException {
        try (ServerSocket member = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            EtcdPatience patience =
                    new EtcdPatience(
                            List.of("https://127.0.0.1:" + member.getLocalPort()),
                            () -> now,
                            limit -> limit);
            assertThat(isOverAfter(patience, 61)).isFalse();
            assertThat(isOverAfter(patience, 500)).isFalse();
            assertThat(isOverAfter(patience, 40)).isTrue();
        }
    }

    @Test
    void anOverloadedMachineGetsMoreTime() {
        EtcdPatience patience =
                new EtcdPatience(
                        List.of("http://127.0.0.1:0"), () -> now, limit -> limit.multipliedBy(3));
        assertThat(isOverAfter(patience, 120)).isFalse();
        assertThat(isOverAfter(patience, 61)).isTrue();
    }
}
