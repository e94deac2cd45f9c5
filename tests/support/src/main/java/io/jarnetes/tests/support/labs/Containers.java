package io.jarnetes.tests.support.labs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import io.jarnetes.tests.support.Tools;
import java.nio.file.Path;
import java.time.Duration;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.utility.DockerImageName;

/** Single containers of the images that {@code hack/test} has built. Nothing is pulled. */
public final class Containers {

    public static final String IMAGE = "jarnetes";
    public static final String WORKER_IMAGE = "jarnetes-worker";

    /** Plain Debian, on which the tests build the others. */
    public static final String BASE_IMAGE = "jarnetes-debian";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    private Containers() {}

    /** A container without a network that runs an image's own entry point; not yet started. */
    public static GenericContainer<?> of(String image, String... arguments) {
        return new GenericContainer<>(DockerImageName.parse(image))
                .withImagePullPolicy(_ -> false)
                .withNetworkMode("none")
                .withCommand(arguments);
    }

    /** A container of {@link #IMAGE} that runs a script of bash; not yet started. */
    public static GenericContainer<?> bash(String script) {
        return of(IMAGE, "-c", script)
                .withCreateContainerCmdModifier(create -> create.withEntrypoint("/bin/bash"));
    }

    /** Runs a container to its end, and removes it. */
    public static Tools.Result run(GenericContainer<?> container) {
        try (container) {
            container.withStartupCheckStrategy(new HasEnded().withTimeout(LIMIT)).start();
            Long status = container.getCurrentContainerInfo().getState().getExitCodeLong();
            return new Tools.Result(container.getLogs(), requireNonNull(status).intValue());
        }
    }

    /** Like {@link #run}, for a container that must succeed; returns its output. */
    public static String ok(GenericContainer<?> container) {
        Tools.Result result = run(container);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    /** Empties a folder with files of the containers' root user, which tests can't delete. */
    public static void empty(Path folder) {
        ok(
                bash("find /labs -mindepth 1 -delete")
                        .withFileSystemBind(folder.toString(), "/labs", BindMode.READ_WRITE));
    }

    /** Testcontainers' own check for one-shot containers accepts only the exit status 0. */
    private static final class HasEnded extends StartupCheckStrategy {
        @Override
        public StartupStatus checkStartupState(DockerClient docker, String id) {
            return "exited".equals(getCurrentState(docker, id).getStatus())
                    ? StartupStatus.SUCCESSFUL
                    : StartupStatus.NOT_YET_KNOWN;
        }
    }
}
