package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.ProcessId;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.launcher.cli.EnvCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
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
            directory.ready("export KUBECONFIG=/new\n");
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

    @Test
    void propertiesOfAnEarlierVersionAreEnough() throws IOException {
        Files.writeString(
                dir.resolve("jarnetes.properties"),
                "members=1\netcd-peer-ports=12345\ninsecure-etcd=true\nlease-identity=host_1\n");
        Remembered remembered = Remembered.read(dir);
        assertThat(remembered.identity()).isEqualTo("host_1");
        assertThat(remembered.process().handle()).isEmpty();
        assertThat(remembered.lastStart())
                .isEqualTo(
                        new UpOptions(
                                dir,
                                1,
                                2,
                                "127.0.0.1",
                                6443,
                                List.of(2379),
                                List.of(12345),
                                10257,
                                10259,
                                true,
                                "application/json",
                                0));
    }

    @Test
    void damagedPropertiesAreNamed() throws IOException {
        Files.writeString(dir.resolve("jarnetes.properties"), "members=three\n");
        assertThatThrownBy(() -> Remembered.read(dir).members())
                .hasMessage(
                        dir.resolve("jarnetes.properties")
                                + " has members=three, which isn't a number:"
                                + " correct it there");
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
