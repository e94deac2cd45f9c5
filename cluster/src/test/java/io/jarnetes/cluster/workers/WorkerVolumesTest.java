package io.jarnetes.cluster.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.StartProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A script stands in for Docker. Each volume is a file with its label. */
@EnabledOnOs(OS.LINUX)
@SuppressWarnings("NullAway.Init") // set before each test
class WorkerVolumesTest {

    private static final String DOCKER =
            """
            #!/bin/sh
            cd "${0%/*}/volumes"
            case "$*" in
              'volume create'*) [ -e "$4" ] || echo "${3#--label=}" > "$4" ;;
              'volume ls'*) grep -lsx -e "${4#--filter=label=}" * ;;
              'volume rm'*) rm "$3" ;;
              'ps --filter=volume'*) cat ../users ;;
              run*) echo "$*" > ../run ;;
              *Subnet*) echo 127.0.0.0/24 ;;
            esac
            exit 0
            """;

    @TempDir Path dir;
    private Docker docker;
    private Worker worker;
    private Path data;

    @BeforeEach
    void fakeDocker() throws IOException {
        Path script = Files.writeString(dir.resolve("docker"), DOCKER);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Files.createDirectory(dir.resolve("volumes"));
        Files.createFile(dir.resolve("users"));
        docker = new Docker(script.toString());
        data = dir.resolve("data");
    }

    /** Does what a start does up to its first container. */
    private DockerWorkers start(Path dataDir) throws IOException {
        Files.createDirectories(dataDir);
        DockerWorkers workers = new DockerWorkers(docker, dataDir);
        worker =
                workers.prepare(
                                WorkerOptions.inDocker(1),
                                StartProgress.silent(),
                                new CompletableFuture<>())
                        .inContainers()
                        .getFirst();
        Files.writeString(dataDir.resolve("jarnetes.properties"), "workers=1\n");
        workers.takeVolumes();
        WorkerVolumes.of(dataDir).provide(docker, volumeOf(dataDir));
        return workers;
    }

    private String volumeOf(Path dataDir) {
        return WorkerVolumes.of(dataDir).nameOf(worker);
    }

    private String[] volumes() {
        return dir.resolve("volumes").toFile().list();
    }

    @Test
    void aMovedClusterKeepsItsVolumesWhateverHappensAtItsOldPath() throws IOException {
        start(data);
        String first = volumeOf(data);
        Path moved = Files.move(data, dir.resolve("moved"));

        start(data).discard(StartProgress.silent());
        assertThat(volumes()).containsExactly(first);

        start(moved).discard(StartProgress.silent());
        assertThat(volumeOf(moved)).isEqualTo(first);
        assertThat(volumes()).containsExactly(first);
    }

    @Test
    void volumesThatAreNamedAfterThePathAreAdopted() throws IOException {
        Files.createDirectory(data);
        Files.writeString(data.resolve("jarnetes.properties"), "workers=1\n");
        String old = "jarnetes-" + ClusterLabel.shortHash(data.toRealPath().toString());
        Files.writeString(
                dir.resolve("volumes/" + old + "-worker-1"), "io.jarnetes.cluster=" + old + "\n");

        start(data);
        Path moved = Files.move(data, dir.resolve("moved"));
        start(data).discard(StartProgress.silent());
        start(moved);

        assertThat(volumes()).containsExactly(old + "-worker-1").containsExactly(volumeOf(moved));
    }

    @Test
    void aCopyGetsACopyOfTheVolumes() throws IOException {
        start(data);
        Path copy = Files.createDirectory(dir.resolve("copy"));
        for (String name : new String[] {"jarnetes.properties", "jarnetes.volumes"}) {
            Files.copy(data.resolve(name), copy.resolve(name));
        }

        start(copy);

        assertThat(volumes()).containsExactlyInAnyOrder(volumeOf(data), volumeOf(copy));
        assertThat(dir.resolve("run"))
                .content()
                .contains(volumeOf(data) + ":/from:ro", volumeOf(copy) + ":/to");
    }

    @Test
    void twoContainersNeverShareAVolume() throws IOException {
        start(data);
        Files.writeString(dir.resolve("users"), "left-behind\n");
        assertThatThrownBy(() -> start(data)).hasMessageContaining("`docker stop left-behind`");
    }
}
