package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.StateWriter;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.launcher.cli.EnvCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How other commands find a control plane through its data directory. */
class DataDirectoryTest {

    @TempDir Path dir;

    private static final String STALE = "export KUBECONFIG=/of/the/dead/one\n";

    private Commands.Result env() throws Exception {
        return Commands.run(new EnvCommand(), "--shell=sh", "--data-dir=" + dir);
    }

    @Test
    void settingsOfADeadControlPlaneAreNotPrinted() throws Exception {
        Files.writeString(dir.resolve("jarnetes.properties"), "members=3\n");
        Files.writeString(dir.resolve("jarnetes.env"), STALE);
        assertThatThrownBy(this::env).hasMessageStartingWith("no control plane is ready on " + dir);
        try (DataDirectory directory = DataDirectory.open(dir)) {
            // The file disappears for readers who don't use `env`.
            assertThat(dir.resolve("jarnetes.env")).doesNotExist();
            // Even if the file were left behind, `env` wouldn't trust it.
            Files.writeString(dir.resolve("jarnetes.env"), STALE);
            assertThatThrownBy(this::env).hasMessageContaining("isn't ready yet");
            StateWriter state = directory.begin(_ -> {});
            state.apply(
                    new Event.Launched(new ClusterState.Access("export KUBECONFIG=/new\n", 1, "")));
            state.apply(new Event.BecameReady());
            assertThat(env().output()).isEqualTo("export KUBECONFIG=/new\n");
        }
        assertThatThrownBy(this::env).hasMessageStartingWith("no control plane is ready on");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void newAndExistingDirectoriesAreClosedToOtherUsers() throws IOException {
        Path data = dir.resolve("course/data");
        DataDirectory.open(data).close();
        assertThat(mode(data)).isEqualTo("rwx------");
        assertThat(mode(data.resolveSibling("")))
                .isEqualTo(mode(Files.createDirectory(dir.resolve("usual"))));

        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxr-x"));
        DataDirectory.open(data).close();
        assertThat(mode(data)).isEqualTo("rwx------");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aRefusedDirectoryKeepsItsMode() throws IOException {
        Files.writeString(dir.resolve("thesis.txt"), "mine");
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThatThrownBy(() -> DataDirectory.open(dir)).hasMessageContaining("thesis.txt");
        assertThat(mode(dir)).isEqualTo("rwxr-xr-x");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    /** A file in the path stands for another user's directory, which root could read. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void anUnreadableDirectoryIsNotTreatedAsEmpty() throws IOException {
        Files.createSymbolicLink(dir.resolve("jarnetes.lock"), dir.resolve("jarnetes.lock"));
        assertThatThrownBy(() -> DirectoryLock.isHeld(dir))
                .hasMessageStartingWith("the data directory can't be read: " + dir);
    }

    @Test
    void aProcessIsFoundOnlyInItsPidNamespace() {
        ProcessId own = ProcessId.parse(ProcessId.current().text());
        assertThat(own).isEqualTo(ProcessId.current());
        assertThat(own.handle()).contains(ProcessHandle.current());
        ProcessId contained = new ProcessId(own.pid(), "pid:[1]");
        assertThat(contained.elsewhere()).isTrue();
        assertThat(contained.handle()).isEmpty();
        assertThat(ProcessId.parse("").handle()).isEmpty();
    }
}
