package io.jarnetes.etcd.server.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {

    @Test
    void theLimitsReachTheFile(@TempDir Path dir) throws IOException {
        LogRotation rules = LogRotation.parse("{\"MaxSize\":1,\"maxbackups\":2,\"compress\":true}");
        try (OutputStream file = rules.open(dir.resolve("etcd.log"))) {
            for (int i = 0; i < 9; i++) {
                file.write(new byte[512 * 1024]);
            }
        }
        assertThat(dir.toFile().list()).hasSize(3).filteredOn(n -> n.endsWith(".gz")).hasSize(2);
        assertThat(dir.resolve("etcd.log")).hasSize(512 * 1024);
    }

    @Test
    void anInvalidConfigurationIsRefused() {
        assertThatThrownBy(() -> LogRotation.parse("{"))
                .hasMessageStartingWith("improperly formatted log rotation config: ");
        assertThatThrownBy(() -> LogRotation.parse("{\"maxsize\":\"x\"}"))
                .hasMessage("invalid log rotation config: maxsize is not a number");
    }
}
