package io.jarnetes.cluster.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is missing is said in one sentence. A script stands in for Docker's command. */
@EnabledOnOs(OS.LINUX)
class DockerRefusalTest {

    @TempDir Path dir;

    private Docker docker(String cases) throws IOException {
        Path script =
                Files.writeString(
                        dir.resolve("docker"), "#!/bin/sh\ncase \"$*\" in " + cases + " ;; esac\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return new Docker(script.toString());
    }

    private WorkerOptions prepare(Docker docker, int number) {
        return new DockerWorkers(docker, dir)
                .prepare(
                        WorkerOptions.inDocker(number),
                        StartProgress.silent(),
                        new CompletableFuture<>());
    }

    @Test
    void onlyWorkersNeedDocker() {
        Docker none = new Docker(dir.resolve("none").toString());
        assertThat(prepare(none, 0)).isEqualTo(WorkerOptions.NONE);
        assertThat(new DockerWorkers(none, dir).removeLeftovers()).isFalse();
        assertThatThrownBy(() -> prepare(none, 1))
                .hasMessageContaining("there is no command `docker`");
    }

    private String prebuilt(String cases) throws IOException {
        return WorkerImage.provide(
                docker(cases), "us/j:1", dir, StartProgress.silent(), new CompletableFuture<>());
    }

    @Test
    void aPrebuiltImageIsPulledIfMissingAndNeverBuilt() throws IOException {
        assertThat(prebuilt("image*us/j:1-worker) ;; *) exit 1")).isEqualTo("us/j:1-worker");
        assertThat(prebuilt("pull*us/j:1-worker) ;; *) exit 1")).isEqualTo("us/j:1-worker");
        assertThatThrownBy(() -> prebuilt("build*) ;; *) echo denied; exit 1"))
                .hasMessageContaining("JARNETES_IMAGE wasn't pulled: denied");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    *) echo connect: permission denied >&2; exit 1 | you may not use it
                    *) echo Cannot >&2; echo connect >&2; exit 1 | answer: Cannot connect
                    info*) echo Docker Desktop | Docker Desktop. Use real workers
                    info*) echo Debian name=rootless | is rootless
                    *Subnet*) echo 203.0.113.0/24 | on another machine
                    network?create*) echo no pool >&2; exit 1 | has failed: no pool
                    *Subnet*) echo 127.0.0.0/8 ;; image*) exit 1 ;; build*) echo a; echo b; exit 1 | built: b; see
                    """)
    void anUnusableEngine(String cases, String message) throws IOException {
        Docker docker = docker(cases);
        assertThatThrownBy(() -> prepare(docker, 1))
                .isInstanceOf(UserException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n");
    }
}
