package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The training that runs beside a server. A script named {@code nice} stands in for the JVMs that
 * are trained, which at the lowest priority would have to wait for all other tests.
 */
@Tag("packages")
@EnabledOnOs(OS.LINUX)
@EnabledOnJre(value = JRE.JAVA_25, disabledReason = "the script would fail the trial of other JVMs")
class BackgroundTrainingTest {

    private static final String RUN = Checkout.path("hack/run").toString();

    @TempDir Path dir;

    private final List<Process> servers = new ArrayList<>();
    private final Tools tools = Tools.of(Map.of());

    @BeforeEach
    void copyTheJar() throws IOException {
        Files.copy(Checkout.path("launcher/target/jarnetes.jar"), dir.resolve("j.jar"));
    }

    @AfterEach
    void killTheServers() {
        // A server that still writes would keep the test's folder from being deleted.
        servers.forEach(server -> server.destroyForcibly().onExit().join());
        awaitTheEnd();
    }

    @Test
    void upTrainsItsCacheAndThoseOfTheCommands() throws IOException {
        startUp(
                """
                [ "$1 $2" = '-n 19' ] || exit 1
                case $* in *EtcdRehearsal*) echo ready to serve client requests; cat ;; esac
                echo cache > cache
                """);
        Eventually.until("the last cache", () -> Files.exists(dir.resolve("j-cli.aot")));
        awaitTheEnd();
        assertThat(tools.ok("cd " + dir + " && ls -d *.aot").lines())
                .containsExactlyInAnyOrder(
                        "j.aot", "j-cli.aot", "j-etcdctl.aot", "j-etcdctl-tls.aot");
        assertThat(dir.resolve("output")).content().doesNotContain("training");
        // The JVM refuses these caches, as it does after an update of Java. That is no error.
        assertThat(tools.ok("JARNETES_JAR=%s/j.jar %s version".formatted(dir, RUN)))
                .startsWith("jarnetes ")
                .hasLineCount(2);
    }

    /** A terminal sends its signals to the whole process group, which a negative id names. */
    @ParameterizedTest
    @ValueSource(strings = {"-KILL %d", "-TERM -- -%d"})
    void nothingIsLeftWhenTheServerIsKilled(String signal) throws IOException {
        Process up = startUp("touch ../../started; exec sleep 1000");
        Eventually.until("the training", () -> Files.exists(dir.resolve("started")));
        tools.ok("kill " + signal.formatted(up.pid()));
        awaitTheEnd();
        assertThat(dir).isDirectoryNotContaining("glob:**{.aot,.failed,-training}");
    }

    @Test
    void wrongSettingsAreRefused() {
        assertThat(tools.run("JARNETES_TRAINING=no " + RUN + " up --nodes x").output())
                .isEqualTo("up: JARNETES_TRAINING=no: must be on or off\n");
        assertThat(
                        tools.run(
                                        "JARNETES_TRAINING=on JARNETES_PATIENCE=1m "
                                                + RUN
                                                + " up --nodes x")
                                .output())
                .startsWith("up: JARNETES_PATIENCE=1m: must be a number");
    }

    private Process startUp(String trainedJvm) throws IOException {
        Path nice = Files.writeString(dir.resolve("nice"), "#!/bin/sh\n" + trainedJvm);
        assertThat(nice.toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder =
                new ProcessBuilder(
                                "setsid",
                                RUN,
                                "up",
                                "--ephemeral-ports",
                                "--members=1",
                                "--nodes=0")
                        .directory(dir.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(dir.resolve("output").toFile());
        builder.environment().remove("JARNETES_TRAINING");
        builder.environment().put("JARNETES_JAR", dir + "/j.jar");
        builder.environment().put("PATH", dir + ":" + System.getenv("PATH"));
        servers.add(builder.start());
        return servers.getLast();
    }

    /** The training may have left our process tree, but still works in the test's folder. */
    private void awaitTheEnd() {
        Eventually.until(
                "the end of the training",
                () ->
                        ProcessHandle.allProcesses()
                                .filter(process ->
                                        servers.stream()
                                                .noneMatch(server -> server.pid() == process.pid()))
                                .noneMatch(this::worksInTheFolder));
    }

    private boolean worksInTheFolder(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(dir.toRealPath());
        } catch (IOException e) {
            // The process has ended, or belongs to another user.
            return false;
        }
    }
}
