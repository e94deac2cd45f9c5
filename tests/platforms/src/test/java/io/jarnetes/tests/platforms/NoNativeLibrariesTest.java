package io.jarnetes.tests.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The jar's native libraries are for Linux on amd64. Here they fail to load, as on other machines,
 * because they can't be unpacked.
 */
@Tag("platforms")
class NoNativeLibrariesTest {

    @Test
    void theFirstLabRuns() throws IOException {
        try (Laptop laptop =
                new Laptop(
                        "/bundle/bin/jarnetes",
                        container ->
                                container.withEnv(
                                        "JAVA_TOOL_OPTIONS", "-Dio.netty.native.workdir=/proc"))) {
            Workshop workshop = new Workshop(laptop);
            workshop.up();
            workshop.firstLab();
            assertThat(laptop.ok("grep -o '/.*[.]so.*' /proc/$(< /up.pid)/maps").lines())
                    .anyMatch(library -> library.endsWith("/libnio.so"))
                    .allMatch(library -> library.matches("/(bundle/java|usr)/lib/.*"));
        }
    }
}
