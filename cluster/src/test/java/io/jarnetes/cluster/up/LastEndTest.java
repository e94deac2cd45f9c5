package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.StateWriter;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.tests.support.JavaCommand;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastEndTest {
    @TempDir Path dir;

    static final class Glutton {
        public static void main(String[] args) {
            System.out.println(new byte[1 << 30].length);
        }
    }

    private StateWriter start(Host host) {
        try (DataDirectory directory = DataDirectory.open(dir)) {
            StateWriter state = directory.begin(_ -> {});
            directory.remember(
                    ClusterSpec.usual(dir).with(draft -> draft.host = host), Ports.NONE, null);
            state.apply(new Event.Began(new ClusterState.Run(ProcessId.current(), 0, 100 << 20)));
            return state;
        }
    }

    @BeforeEach
    void writeALog() throws IOException {
        Files.createDirectory(dir.resolve("logs"));
        Files.writeString(Detached.log(dir), "a component has restarted\n".repeat(1000));
    }

    @Test
    void aLackOfMemoryIsKnownUntilTheNextStart() throws Exception {
        start(Host.DETACHED);
        assertThat(LastEnd.reason(dir)).as("after a stop or a kill").isEmpty();
        List<String> flags = List.of("-Xmx16m", "-XX:+ExitOnOutOfMemoryError");
        new ProcessBuilder(JavaCommand.of(flags, Glutton.class.getName()))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(Detached.log(dir).toFile()))
                .start()
                .waitFor();
        assertThat(LastEnd.reason(dir))
                .contains(
                        "not enough memory; set JAVA_TOOL_OPTIONS=-Xmx200m or more, and start again");
        // This start leaves the old log in place.
        start(Host.TERMINAL);
        assertThat(LastEnd.reason(dir)).isEmpty();
    }

    @Test
    void anErrorIsKeptWithoutItsCommands() {
        start(Host.TERMINAL)
                .apply(
                        new Event.Ended(
                                new Failure(
                                        Failure.Kind.OTHER,
                                        "the cluster wasn't repaired\nNext:\n  jarnetes member restart"),
                                0));
        assertThat(LastEnd.reason(dir)).contains("the cluster wasn't repaired");
        start(Host.DETACHED);
        assertThat(LastEnd.reason(dir)).isEmpty();
    }
}
