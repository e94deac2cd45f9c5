package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.NotifySocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Units of {@code Type=notify}: systemd is told once the member serves clients. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "needs epoll")
class ServiceNotificationTest {
    @TempDir Path dir;

    @Test
    void theServiceManagerIsNotifiedWhenClientsAreServed() throws Exception {
        Place place = Place.free(dir);
        try (NotifySocket socket = new NotifySocket(dir.resolve("notify").toString());
                Server etcd =
                        Server.launch(
                                OURS.withEnv(Map.of("NOTIFY_SOCKET", socket.variable())), place)) {
            Eventually.until("a message", () -> !socket.messages().isEmpty());
            assertThat(socket.messages()).containsExactly("READY=1\n");
            assertThat(TestCluster.get(place.client(), "/health").statusCode()).isEqualTo(200);
            assertThat(etcd.log()).contains("successfully notified init daemon");
        }
    }
}
