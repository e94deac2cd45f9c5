package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.Containers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/** The tools' shell waits while its lab starts, and only then. */
@Tag("labs")
class AwaitLabTest {

    private static final Path DATA = Checkout.path("tests/compose/src/test/testdata/await-lab");

    /** Only a pause moves the clock. After the first half minute, it moves in larger steps. */
    private static final String ON_A_FAKE_CLOCK =
            """
            export EPOCH=1800000000 SECOND=0 HOSTNAME=shell
            unset EPOCHSECONDS
            EPOCHSECONDS=$EPOCH
            sleep() { ((SECOND += SECOND < 30 ? $1 : 30, EPOCHSECONDS = EPOCH + SECOND)); }
            trap 'echo "$SECOND s"' EXIT
            . /opt/lab/await-lab
            """;

    @TestFactory
    Stream<DynamicTest> starts() throws IOException {
        return Stream.of(Files.readString(DATA.resolve("starts.txt")).split("\n\n"))
                .skip(1)
                .map(text -> text.lines().toList())
                .map(lines -> DynamicTest.dynamicTest(lines.getFirst(), () -> replay(lines)));
    }

    private static void replay(List<String> lines) throws IOException {
        Map<Boolean, List<String>> expected =
                lines.stream()
                        .skip(1)
                        .collect(Collectors.partitioningBy(line -> line.startsWith("> ")));
        GenericContainer<?> container =
                Containers.bash(ON_A_FAKE_CLOCK)
                        .withEnv(
                                "HISTORY",
                                String.join("\n", expected.getOrDefault(false, List.of())))
                        .withCopyToContainer(
                                Transferable.of(Files.readAllBytes(DATA.resolve("docker")), 0755),
                                "/usr/local/bin/docker");
        assertThat(Containers.ok(container).lines().map(line -> "> " + line))
                .containsExactlyElementsOf(expected.getOrDefault(true, List.of()));
    }

    @Test
    void withoutTheSocketItReturnsInSilence() {
        assertThat(Containers.ok(Containers.bash(ON_A_FAKE_CLOCK))).isEqualTo("0 s\n");
    }

    @Test
    void withCompose(@TempDir Path dir) throws IOException {
        Files.copy(DATA.resolve("compose.yaml"), dir.resolve("compose.yaml"));
        Host host = new Host(dir);
        try {
            assertThat(host.ok("tools true")).contains("The lab isn't running");
            host.beginToStart("up -d");

            host.openEarly("shell", "<<< 'echo opened'");
            assertThat(host.interrupt("shell")).isEqualTo("opened\nstatus 0\n");
            host.openEarly("cancelled", "echo ran");
            assertThat(host.interrupt("cancelled")).isEqualTo("status 130\n");

            host.openEarly("first", "bash -c 'cat result -; exit 7' <<< input");
            host.ok("echo old > next && mv next healthy");
            assertThat(host.result("first")).isEqualTo("old\ninput\nstatus 7\n");
            assertThat(host.ok("docker compose stop node &> /dev/null; tools echo ready"))
                    .isEqualTo("ready\n");

            host.ok("docker compose stop && rm healthy");
            host.beginToStart("start");
            host.openEarly("again", "cat result");
            host.ok("echo new > next && mv next healthy");
            assertThat(host.result("again")).isEqualTo("new\nstatus 0\n");
        } finally {
            host.ok("docker compose --profile tools down --remove-orphans");
        }
    }

    /** A terminal in the lab's folder. */
    private record Host(Path dir) {

        /** Engines that don't change the machine's network warn about forwarding. */
        private static final String PRELUDE =
                """
                cd "$LAB"
                tools() { docker compose run --rm -T tools "$@" 2>&1 | grep -v 'IPv4 forwarding'; }
                """;

        private Tools tools() {
            return Tools.of(Map.of("LAB", dir.toString(), "COMPOSE_PROJECT_NAME", "await-lab"))
                    .patient();
        }

        String ok(String command) {
            return tools().ok(PRELUDE + command);
        }

        private String until(String command, String wanted) {
            return tools().until(PRELUDE + command, output -> output.contains(wanted));
        }

        void beginToStart(String verb) {
            ok("docker compose " + verb + " &> /dev/null &");
            until("docker compose ps --status running --services", "node");
        }

        /** Returns when the shell says that it waits. */
        void openEarly(String name, String command) {
            ok(
                    """
                    { docker compose run --rm -T --name await-%1$s tools %2$s; echo status $?; } > %1$s.out 2> %1$s.err &
                    """
                            .formatted(name, command));
            until("cat " + name + ".err", "Waiting for the lab: node");
        }

        String interrupt(String name) {
            ok("docker kill --signal INT await-" + name);
            return result(name);
        }

        /** The standard output and the exit status. */
        String result(String name) {
            return until("cat " + name + ".out", "status ");
        }
    }
}
