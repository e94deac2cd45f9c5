package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.NotifySocket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "needs epoll")
class ServiceManagerTest {

    @TempDir Path dir;

    private static void assertTold(String variable) throws IOException {
        try (NotifySocket socket = new NotifySocket(variable)) {
            assertThat(ServiceManager.ready(Map.of("NOTIFY_SOCKET", variable))).isTrue();
            Eventually.until("a message", () -> !socket.messages().isEmpty());
            assertThat(socket.messages()).containsExactly("READY=1\n");
        }
    }

    @Test
    void notifiesASocketInTheFileSystem() throws Exception {
        assertTold(dir.resolve("notify").toString());
    }

    @Test
    void notifiesAnAbstractSocket() throws Exception {
        assertTold("@jarnetes-test-" + ProcessHandle.current().pid());
    }

    @Test
    void sendsNothingWithoutTheVariable() throws IOException {
        assertThat(ServiceManager.ready(Map.of())).isFalse();
        assertThat(ServiceManager.ready(Map.of("NOTIFY_SOCKET", ""))).isFalse();
    }

    @Test
    void aMissingSocketIsNamedInTheError() {
        Map<String, String> env = Map.of("NOTIFY_SOCKET", dir.resolve("gone").toString());
        assertThatThrownBy(() -> ServiceManager.ready(env))
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "dial unixgram "
                                + dir.resolve("gone")
                                + ": connect: no such file or directory");
    }
}
