package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    @Test
    void allPortsDiffer() throws IOException {
        List<Integer> ports = FreePorts.take(100);
        assertThat(new HashSet<>(ports)).hasSize(100);
    }

    /** Claims are kept by the system, so they hold for another process as they do for this one. */
    @Test
    void aPortIsNotChosenAgainBeforeItsServerHasBoundIt() throws IOException {
        long now = System.currentTimeMillis();
        Set<Integer> chosen = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            try (ServerSocket held = FreePorts.hold(now)) {
                chosen.add(held.getLocalPort());
            }
        }
        assertThat(chosen).hasSize(20);
    }

    /** The reason for this class: the system never gives such a port to a connection. */
    @Test
    void portsAreBelowThoseOfOutgoingConnections() throws IOException {
        int highest = FreePorts.take(100).stream().mapToInt(port -> port).max().orElseThrow();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            assertThat(client.getLocalPort()).isGreaterThan(highest);
        }
    }

    /** The search begins at port 10,240, plus one for every 10 ms. */
    @Test
    void theDefaultPortsOfOurProgramsStayFree() throws IOException {
        try (ServerSocket kubelet = FreePorts.hold(80);
                ServerSocket etcd = FreePorts.hold(121_390)) {
            assertThat(kubelet.getLocalPort()).isGreaterThan(10_259);
            assertThat(etcd.getLocalPort()).isGreaterThan(22_379);
        }
    }

    @Test
    void aHeldPortCannotBeBoundByOthers() throws IOException {
        try (ServerSocket held = FreePorts.hold();
                ServerSocket other = new ServerSocket()) {
            assertThatThrownBy(() ->
                            other.bind(
                                    new InetSocketAddress(
                                            InetAddress.getLoopbackAddress(), held.getLocalPort())))
                    .isInstanceOf(BindException.class);
        }
    }
}
