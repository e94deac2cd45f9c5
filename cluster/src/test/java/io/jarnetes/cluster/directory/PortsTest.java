package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.jarnetes.base.FreePorts;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortsTest {
    @Test
    void waitsForAPortThatAnEndingProcessStillHolds(@TempDir Path dir) throws IOException {
        try (ServerSocket ending = FreePorts.hold()) {
            int port = ending.getLocalPort();
            List<MemberSlot> kept = List.of(new MemberSlot(1, 0, port, MemberSlot.Role.VOTER));
            Ports ports =
                    Ports.choose(
                            ClusterSpec.ephemeral(dir),
                            Ports.NONE.withMembers(kept),
                            () -> catchThrowable(ending::close) == null);
            assertThat(ports.members().getFirst().peerPort()).isEqualTo(port);
        }
    }
}
