package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CreatedFilesTest {
    @TempDir Path dir;

    private static void create(Path dir, String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(dir.resolve(name).resolveSibling(""));
            Files.writeString(dir.resolve(name), name);
        }
    }

    private static void run(Path dir, String... usersFiles) throws IOException {
        CreatedFiles created = new CreatedFiles(dir);
        create(dir, "etcd-1/member/snap/db", "pki/ca.key", "logs/etcd-1.log", "jarnetes.lock");
        create(dir, usersFiles);
        created.delete(ClusterSpec.usual(dir));
    }

    @Test
    void aDirectoryWithNothingElseIsDeleted() throws IOException {
        run(dir.resolve("new"));
        run(Files.createDirectory(dir.resolve("empty")));
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void aFailedFirstStartKeepsWhatTheUserAdds() throws IOException {
        try (DataDirectory directory = DataDirectory.open(dir.resolve("new"))) {
            create(directory.path(), "pki/ca.key", "notes.txt");
            directory.discard();
            assertThat(directory.path().toFile().list()).containsExactly("notes.txt");
        }
    }

    @Test
    void anAuditLogGoesWithItsFolder() throws IOException {
        Path data = dir.resolve("new");
        CreatedFiles created = new CreatedFiles(data);
        create(data, "audit/requests.log");
        String flag = "audit-log-path=" + data.resolve("audit/requests.log");
        created.delete(
                ClusterSpec.usual(data)
                        .withComponents(
                                new ComponentOptions(
                                        false, Map.of("kube-apiserver", List.of(flag)), true)));
        assertThat(data).doesNotExist();
    }

    @Test
    void whatTheStartFindsStays() throws IOException {
        create(dir, "snapshots/good.zip", "logs/up.log", "lost+found/thesis");
        run(dir);
        assertThat(dir.toFile().list())
                .containsExactlyInAnyOrder("snapshots", "logs", "lost+found");
    }

    @Test
    void whatTheUserAddsStays() throws IOException {
        Path data = dir.resolve("new");
        run(data, "snapshots/good.zip", "jarnetes.jar", "etcd-1.etcd/member");
        assertThat(data.toFile().list())
                .containsExactlyInAnyOrder("snapshots", "jarnetes.jar", "etcd-1.etcd");
    }
}
