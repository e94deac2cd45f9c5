package io.jarnetes.etcd.access.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.Wire;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deadline counts the time of waiting for the server, and not the client's own. */
class OwnTimeTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final AtomicLong now = new AtomicLong();
    private final Deadline deadline = Deadline.forServer(LIMIT, now::get);

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    @Test
    void theClockRunsOnlyWhileAllThreadsWait() {
        now.addAndGet(HOUR);
        try (var _ = deadline.atMost(Duration.ofSeconds(1)).waiting()) {
            now.addAndGet(5);
            try (var _ = deadline.helping()) {
                now.addAndGet(HOUR);
                try (var _ = deadline.waiting()) {
                    now.addAndGet(7);
                }
            }
        }
        now.addAndGet(HOUR);
        assertThat(deadline.leftNanos()).isEqualTo(LIMIT.toNanos() - 12);
    }

    @Test
    void aClientThatTookLongToPrepareStillConnects() throws IOException {
        try (ServerSocket member = listen()) {
            now.addAndGet(HOUR);
            Endpoint endpoint = Endpoint.parse("127.0.0.1:" + member.getLocalPort());
            Wire wire = new Dialer(null, LIMIT, LIMIT).wire(endpoint, deadline, "h2");
            try (Socket socket = (Socket) wire.socket()) {
                assertThat(socket.getSoTimeout()).isZero();
            }
            assertThat(deadline.leftNanos()).isEqualTo(LIMIT.toNanos());
        }
    }

    /** The deadline's clock stands still here, as it does while another member is being dialled. */
    @Test
    void aHandshakeThatTimesOutDoesNotHideAnEarlierError() throws IOException {
        try (ServerSocket member = listen()) {
            String url = "https://127.0.0.1:" + member.getLocalPort();
            Security tls = new Security("", "", "", true, "");
            var config = new ClientConfig(List.of(url), LIMIT, LIMIT, LIMIT, 0, 0, tls, null);
            Endpoint endpoint = Endpoint.parse(url);
            try (var connections =
                    new Connections(
                            List.of(endpoint),
                            new Dialers(config, endpoint),
                            new ClientLog(System.err, false, ""))) {
                connections.failFast();
                Thread.startVirtualThread(
                        new FutureTask<>(() -> {
                            member.accept().close();
                            return true;
                        }));
                Throwable refusal = catchThrowable(() -> connections.next(deadline));
                assertThat(refusal).hasMessageContaining("handshake failed");
                assertThatThrownBy(() -> connections.next(deadline.atMost(Duration.ofMillis(1))))
                        .hasMessage(refusal.getMessage());
            }
        }
    }

    /** The kernel accepts the connection, and nobody answers the handshake or the preface. */
    @ParameterizedTest
    @CsvSource({"http,1", "https,1", "https,2"})
    void aSilentServerUsesUpTheTime(String scheme, int endpoints) throws IOException {
        try (ServerSocket member = listen()) {
            String url = scheme + "://127.0.0.1:" + member.getLocalPort();
            Security tls = new Security("", "", "", true, "");
            var config =
                    new ClientConfig(
                            Collections.nCopies(endpoints, url),
                            LIMIT,
                            LIMIT,
                            LIMIT,
                            0,
                            0,
                            tls,
                            null);
            Deadline brief = Deadline.forServer(Duration.ofMillis(20));
            try (Client client =
                    new Client(config, new ClientLog(OutputStream.nullOutputStream(), false, ""))) {
                assertThatThrownBy(() -> client.stream("Watch/Watch", false, brief, brief))
                        .hasMessageContaining("deadline exceeded");
            }
            assertThat(brief.passed()).isTrue();
        }
    }
}
