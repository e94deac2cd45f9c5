package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.launcher.cli.EnvCommand;
import io.jarnetes.launcher.cli.PkiCommand;
import io.jarnetes.launcher.cli.SnapshotCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Commands on a shared folder that doesn't pass locks on. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a locked file can't be replaced")
class UnseenLockTest {
    @TempDir Path dir;
    @TempDir Path other;

    private void hideLock() throws IOException {
        Files.delete(dir.resolve("jarnetes.lock"));
        Files.createFile(dir.resolve("jarnetes.lock"));
    }

    private static void holdFromContainer(Path data) throws IOException {
        holdFromContainer(data, "9999-01-01T00:00:00Z");
    }

    private static void holdFromContainer(Path data, String written) throws IOException {
        Files.writeString(
                data.resolve("jarnetes.holder"), "1 pid:[1]\n\n" + written + "\n/in/a/container");
    }

    @Test
    void theProcessHoldsItsDirectoryButNoCopy() throws IOException {
        Path holder = dir.resolve("jarnetes.holder");
        try (DataDirectory _ = DataDirectory.open(dir)) {
            hideLock();
            assertThatThrownBy(() -> DataDirectory.open(dir)).hasMessageContaining("is in use");
            assertThat(StateFile.isReady(dir)).isFalse();
            Files.copy(holder, other.resolve("jarnetes.holder"));
            assertThat(DirectoryLock.isHeld(other)).isFalse();
        }
        assertThat(DirectoryLock.isHeld(dir)).isFalse();
        // After a crash, another process has got the ID.
        Files.writeString(
                holder,
                ProcessId.current().text() + "\n2020-01-01T00:00:00Z".repeat(2) + "\n" + dir);
        assertThat(DirectoryLock.isHeld(dir)).isFalse();
    }

    @Test
    @Tag("slow")
    void aClusterInAContainerIsFoundByItsPorts() throws Exception {
        UpOptions options =
                new UpOptions(
                        ClusterSpec.ephemeral(dir)
                                .withMembers(1)
                                .withComponents(new ComponentOptions(true, Map.of(), true)));
        String flag = "--data-dir=" + dir;
        try (ControlPlane cluster = ControlPlane.start(options, Progress.silent())) {
            hideLock();
            holdFromContainer(dir);
            assertThatThrownBy(() -> ControlPlane.start(options, Progress.silent()))
                    .hasMessageContaining("is in use by");
            assertThat(Commands.run(new StatusCommand(), flag).output()).contains("etcd-1");
            assertThat(Commands.run(new SnapshotCommand(), "save", flag).status()).isZero();
            assertThat(Commands.run(new EnvCommand(), flag).output()).contains("KUBECONFIG");

            // A crashed cluster that had the same ports.
            Commands.run(new PkiCommand(), "init", "--out=" + other.resolve("pki"));
            Files.copy(dir.resolve("jarnetes.json"), other.resolve("jarnetes.json"));
            holdFromContainer(other);
            assertThat(DirectoryLock.isHeld(other)).isFalse();

            cluster.stopComponent("kube-apiserver");
            assertThat(DirectoryLock.isHeld(dir)).isTrue();

            // In a copy, the holder's file is younger than it says.
            holdFromContainer(dir, "1971-01-01T00:00:00Z");
            assertThat(DirectoryLock.isHeld(dir)).isFalse();
        }
    }
}
