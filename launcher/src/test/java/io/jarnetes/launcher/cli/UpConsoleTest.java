package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.components.EtcdMembers;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.control.Control;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ConsoleOptions;
import io.jarnetes.cluster.spec.ConsoleOptions.Mode;
import io.jarnetes.cluster.up.ReadyText;
import io.jarnetes.launcher.Progress;
import io.jarnetes.net.client.UrlClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * There is no cluster here, which shows that nothing is loaded before the first authorized read.
 */
class UpConsoleTest {
    @TempDir Path dir;
    private final EtcdMembers members = new EtcdMembers();
    private final List<UpConsole> opened = new ArrayList<>();

    private UpConsole open(Mode mode, int port, boolean insists) throws IOException {
        Files.createDirectories(dir.resolve("logs"));
        UpConsole console =
                new UpConsole(
                        ClusterSpec.usual(dir)
                                .with(draft ->
                                        draft.console = new ConsoleOptions(mode, port, insists)),
                        Map.of());
        opened.add(console);
        Components none =
                new Components(
                        List.of(),
                        _ -> {
                            throw new AssertionError();
                        },
                        _ -> {},
                        _ -> {});
        Switches switches =
                new Switches(none, CommandLines.ofLastStart(dir), Policy.USUAL, _ -> {});
        console.open(
                dir,
                new Control(Policy.USUAL, members, none, switches, _ -> {}, _ -> ""),
                Progress.silent());
        return console;
    }

    @AfterEach
    void close() {
        opened.forEach(console -> console.close(Progress.silent()));
    }

    private String read(String file) throws IOException {
        return Files.readString(dir.resolve(file)).strip();
    }

    @Test
    void aTakenPortIsReplacedUnlessTheUserChoseIt() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            open(Mode.ON, taken.getLocalPort(), false);
            assertThat(URI.create(read("console.url")).getPort())
                    .isNotEqualTo(taken.getLocalPort());
            assertThatThrownBy(() -> open(Mode.ON, taken.getLocalPort(), true))
                    .hasMessageContainingAll("--console-port", "in use");
        }
    }

    @Test
    void onlyATerminalGetsTheTokenWhichIsNewAtEachStart() throws IOException {
        open(Mode.ON, 0, false).close(Progress.silent());
        String old = read("console.token");
        open(Mode.ON, 0, false);
        String token = read("console.token");
        assertThat(token).isNotEqualTo(old);
        assertThat(ReadyText.consoleLine(dir, true)).contains("/?token=" + token);
        assertThat(ReadyText.consoleLine(dir, false)).contains("console.url").doesNotContain(token);
        assertThat(members.tap().isOn()).isFalse();
    }

    @Test
    void readOnlyRefusesFaultsAndOffLeavesNoFiles() throws IOException {
        open(Mode.READ_ONLY, 0, false);
        try (UrlClient client = new UrlClient(null)) {
            URI url = URI.create(read("console.url")).resolve("/api/raft/action");
            Map<String, String> headers =
                    Map.of(
                            "Authorization",
                            "Bearer " + read("console.token"),
                            "Content-Type",
                            "application/json");
            assertThat(
                            client.send("POST", url, headers, new byte[0], Duration.ofMinutes(1))
                                    .text(StandardCharsets.UTF_8))
                    .contains("read-only");
        }
        close();
        open(Mode.OFF, 0, false);
        assertThat(ReadyText.consoleLine(dir, true)).isEmpty();
        assertThat(dir.toFile().list()).containsExactlyInAnyOrder("logs");
    }
}
