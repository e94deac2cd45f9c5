package io.jarnetes.apiserver.server.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.registry.RequestContext;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the other programs are looked for on their configured ports. */
class ComponentPortsTest {

    @Test
    void readsPortsFromTheEnvironment() {
        assertThat(ComponentPorts.of(Map.of())).isEqualTo(new ComponentPorts(10259, 10257));
        assertThat(
                        ComponentPorts.of(
                                Map.of(
                                        "JARNETES_SCHEDULER_PORT",
                                        "1",
                                        "JARNETES_CONTROLLER_MANAGER_PORT",
                                        "2")))
                .isEqualTo(new ComponentPorts(1, 2));
        assertThatThrownBy(() -> ComponentPorts.of(Map.of("JARNETES_SCHEDULER_PORT", "x")))
                .hasMessage("JARNETES_SCHEDULER_PORT=x is not a port");
    }

    @Test
    void componentStatusesCheckThePorts() throws Exception {
        try (ServerSocket scheduler = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int gone = closed.getLocalPort();
            closed.close();
            ComponentStatuses statuses =
                    new ComponentStatuses(
                            new ComponentPorts(scheduler.getLocalPort(), gone),
                            List.of(HealthCheck.passing("etcd")));
            assertThat(status(statuses, "scheduler")).contains("\"message\":\"ok\"");
            assertThat(status(statuses, "controller-manager"))
                    .contains("127.0.0.1:" + gone + ": connect: connection refused");
        }
    }

    private static String status(ComponentStatuses statuses, String name) {
        return statuses.get(RequestContext.internal(""), name, "").toString();
    }
}
