package io.jarnetes.apiserver.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowedConfigTest {
    @Test
    void aRefusedChangeIsLoggedOnceAndTriedAgain(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("config"), "old");
        AtomicBoolean ready = new AtomicBoolean();
        ByteArrayOutputStream logged = new ByteArrayOutputStream();
        Log log = new KlogLog(logged, false, 0, "test");
        try (FollowedConfig<String> config =
                new FollowedConfig<>(
                        file,
                        "it",
                        bytes -> new String(bytes, UTF_8),
                        (old, next) -> {
                            if (!ready.get()) {
                                throw new IllegalArgumentException("too early");
                            }
                        })) {
            Files.writeString(file, "new");
            IntStream.range(0, 30).forEach(_ -> config.check(log));
            assertThat(config.get()).isEqualTo("old");
            ready.set(true);
            IntStream.range(0, 10).forEach(_ -> config.check(log));
            assertThat(config.get()).isEqualTo("new");
            assertThat(logged.toString(UTF_8)).containsOnlyOnce("too early");
        }
    }
}
