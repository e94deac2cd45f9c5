package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.launcher.cli.SnapshotCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that file managers leave in our folders change nothing. */
@Tag("slow")
@Tag("integration")
class ClutterTest {
    @TempDir Path dir;

    private void litter() throws IOException {
        try (Stream<Path> all = Files.walk(dir)) {
            for (Path folder : all.filter(Files::isDirectory).toList()) {
                for (String name :
                        ".DS_Store Thumbs.db Desktop.ini ._a.crt ._a.log ._a.zip ._a.snap ._a.wal"
                                .split(" ")) {
                    Files.writeString(folder.resolve(name), "clutter");
                }
            }
        }
    }

    private String snapshot(String... words) throws Exception {
        return Commands.run(
                        new SnapshotCommand(),
                        Stream.concat(Stream.of(words), Stream.of("--data-dir=" + dir))
                                .toArray(String[]::new))
                .output();
    }

    @Test
    void aClusterStartsAndIsRestored() throws Exception {
        UpOptions options =
                new UpOptions(
                        ClusterSpec.ephemeral(dir)
                                .withMembers(1)
                                .withComponents(new ComponentOptions(true, Map.of(), true)));
        litter();
        ControlPlane.start(options, Progress.silent()).close();
        snapshot("save", "one");
        // A restore that was killed just before its end.
        Files.createDirectories(dir.resolve("restore/new"));
        litter();
        assertThat(snapshot("list")).contains("one.zip").doesNotContain("._");
        assertThat(snapshot("restore", "one")).contains("restored");
        litter();
        try (ControlPlane cluster = ControlPlane.start(options, Progress.silent())) {
            assertThat(cluster.pki().entries()).noneMatch(entry -> entry.name().contains("._"));
            assertThat(new Logs(dir.resolve("logs")).components())
                    .containsExactly("etcd-1", "kube-apiserver");
        }
    }

    @Test
    void otherHiddenFilesCount() throws IOException {
        litter();
        Path own = Files.createFile(dir.resolve(".profile"));
        assertThatThrownBy(() -> DataDirectory.open(dir)).hasMessageContaining("holds .profile");
        assertThatThrownBy(() -> Disk.real().delete(dir)).hasMessageContaining("not empty");
        assertThat(own).exists();
    }
}
