package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdStartTimeoutTest {
    private Instant now = Instant.EPOCH;

    private boolean isOverAfter(EtcdStartTimeout timeout, int seconds) {
        now = now.plusSeconds(seconds);
        return timeout.isOver();
    }

    @Test
    void withoutAListenerItEndsAfterAMinute() {
        EtcdStartTimeout timeout =
                new EtcdStartTimeout(
                        List.of("http://127.0.0.1:0"), true, () -> now, limit -> limit);
        assertThat(isOverAfter(timeout, 59)).isFalse();
        assertThat(isOverAfter(timeout, 2)).isTrue();
    }

    @Test
    void aMemberThatListensGetsTenMinutes() throws IOException {
        try (ServerSocket member = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            EtcdStartTimeout timeout =
                    new EtcdStartTimeout(
                            List.of("https://127.0.0.1:" + member.getLocalPort()),
                            true,
                            () -> now,
                            limit -> limit);
            assertThat(isOverAfter(timeout, 61)).isFalse();
            assertThat(isOverAfter(timeout, 500)).isFalse();
            assertThat(isOverAfter(timeout, 40)).isTrue();
        }
    }

    @Test
    void aProgramOfItsOwnEndsAsEarlyAsUpstreams() {
        EtcdStartTimeout timeout =
                new EtcdStartTimeout(
                        List.of("http://127.0.0.1:0"), false, () -> now, limit -> limit);
        assertThat(isOverAfter(timeout, 19)).isFalse();
        assertThat(isOverAfter(timeout, 2)).isTrue();
    }

    @Test
    void itDoesSoEvenIfSomethingListens() throws IOException {
        try (ServerSocket member = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            List<String> urls = List.of("https://127.0.0.1:" + member.getLocalPort());
            EtcdStartTimeout timeout = new EtcdStartTimeout(urls, false, () -> now, limit -> limit);
            assertThat(isOverAfter(timeout, 19)).isFalse();
            assertThat(isOverAfter(timeout, 2)).isTrue();
        }
    }

    @Test
    void anOverloadedMachineGetsMoreTime() {
        EtcdStartTimeout timeout =
                new EtcdStartTimeout(
                        List.of("http://127.0.0.1:0"),
                        true,
                        () -> now,
                        limit -> limit.multipliedBy(3));
        assertThat(isOverAfter(timeout, 120)).isFalse();
        assertThat(isOverAfter(timeout, 61)).isTrue();
    }
}
