package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The training that runs beside a server. A script stands in for the JVM that is trained, because a
 * real training takes half a minute; the packages' tests use real caches.
 */
@Tag("scripts")
@EnabledOnOs(OS.LINUX)
class BackgroundTrainingTest {

    private static final Path HACK = Checkout.path("hack");

    /** Like a JVM, it has a child process, and writes the cache when it is asked to stop. */
    private static final String TRAINED_JVM =
            """
            for word; do case $word in -XX:AOTCacheOutput=*) cache=${word#*=} ;; esac; done
            trap 'kill $!; echo cache > "$cache"; exit' TERM
            sleep 1000 &
            echo started >> "$0.calls"
            echo rehearsed
            wait
            """;

    @TempDir Path dir;

    private final List<Process> servers = new ArrayList<>();
    private final Tools tools = Tools.of(Map.of());

    @BeforeEach
    void prepare() throws IOException {
        Files.copy(Checkout.path("launcher/target/jarnetes.jar"), dir.resolve("j.jar"));
        Files.createDirectory(dir.resolve("tmp"));
        Files.createDirectory(dir.resolve("bin"));
        script("java", TRAINED_JVM);
        // With the lowest priority, the training would have to wait for all other tests.
        script("nice", "echo \"$1 $2\" >> \"$0.calls\"; shift 2; exec \"$@\"");
    }

    @AfterEach
    void killTheServers() {
        servers.forEach(Process::destroyForcibly);
        awaitTheEnd();
    }

    @Test
    void upGetsItsCacheWhileItRuns() throws IOException {
        Process up = start("exec " + HACK + "/run up --ephemeral-ports --members 1 --nodes 0");
        Eventually.until("the cache", () -> Files.exists(dir.resolve("j.aot")));
        awaitTheEnd();

        assertThat(up.info().command().orElseThrow()).endsWith("/java");
        assertThat(Files.readString(dir.resolve("output")))
                .contains("ready in ")
                .doesNotContain("training");
        assertThat(calls("nice.calls")).containsExactly("-n 19");
        assertThat(
                        tools.ok(
                                "JARNETES_JAR=%s/j.jar; . %s/lib/flags; flags_for up; echo ${flags[@]}"
                                        .formatted(dir, HACK)))
                .contains("-XX:AOTCache=" + dir.resolve("j.aot"));
        assertThat(dir.resolve("tmp")).isEmptyDirectory();
    }

    /** A terminal sends its signals to the whole process group, which a negative id names. */
    @ParameterizedTest
    @ValueSource(strings = {"-KILL %d", "-TERM %d", "-KILL -- -%d", "-TERM -- -%d"})
    void nothingIsLeftWhenTheServerIsKilled(String signal) throws IOException {
        Process server = startReadyServer("pki");
        awaitTraining(1);
        assertThat(dir.resolve("tmp")).isNotEmptyDirectory();

        tools.ok("kill " + signal.formatted(server.pid()));
        awaitTheEnd();

        assertThat(dir.resolve("tmp")).isEmptyDirectory();
        assertThat(dir).isDirectoryNotContaining("glob:**.{aot,part,lock}");
    }

    @Test
    void aServerThatNeverGetsReadyTrainsNothing() throws IOException {
        Process server = start(pipeToTraining("pki") + "exec sleep 1000");
        Eventually.until("the waiting script", () -> isDetached("pki"));
        server.destroyForcibly();
        awaitTheEnd();
        assertThat(dir.resolve("bin/nice.calls")).doesNotExist();
    }

    @Test
    void aSecondServerTrainsOnlyWhenTheFirstHasEnded() throws IOException {
        Process first = startReadyServer("pki");
        awaitTraining(1);
        startReadyServer("version");
        Eventually.until("the second to wait", () -> isPausing("version"));
        assertThat(calls("nice.calls")).hasSize(1);

        first.destroyForcibly();
        awaitTraining(2);
    }

    @Test
    void theLockOfADeadProcessIsTakenOver() throws IOException {
        tools.ok("ln -s $$ " + dir.resolve("j-training.lock"));
        startReadyServer("pki");
        awaitTraining(1);
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(dir.resolve("bin").resolve(name), "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private List<String> calls(String name) throws IOException {
        return Files.readAllLines(dir.resolve("bin").resolve(name));
    }

    private static String pipeToTraining(String command) {
        return "exec 9> >(%1$s/lib/train-later %1$s/.. 0 %2$s); ".formatted(HACK, command);
    }

    /**
     * The training of our own commands waits for its JVM to end, so it lasts until it is killed.
     */
    private Process startReadyServer(String command) throws IOException {
        return start(pipeToTraining(command) + "echo >&9; exec sleep 1000");
    }

    private Process start(String commands) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("setsid", "bash", "-c", commands)
                        .directory(dir.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(dir.resolve("output").toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "JARNETES_JAR", dir.resolve("j.jar").toString(),
                                "JARNETES_JAVA", dir.toString(),
                                "TMPDIR", dir.resolve("tmp").toString(),
                                "PATH", dir.resolve("bin") + ":" + System.getenv("PATH")));
        servers.add(builder.start());
        return servers.getLast();
    }

    /** Waits for the training with this number. */
    private void awaitTraining(int number) {
        Eventually.until("training " + number, () -> calls("java.calls").size() == number);
    }

    private void awaitTheEnd() {
        Eventually.until("the end of all trainings", () -> trainingProcesses().isEmpty());
    }

    private boolean isDetached(String command) {
        return trainingProcesses().stream()
                .anyMatch(process -> hasArguments(process, "--detached", command));
    }

    private boolean isPausing(String command) {
        return trainingProcesses().stream()
                .filter(process -> hasArguments(process, "--detached", command))
                .flatMap(ProcessHandle::children)
                .anyMatch(child -> child.info().command().orElse("").endsWith("/sleep"));
    }

    private static boolean hasArguments(ProcessHandle process, String... words) {
        return List.of(process.info().arguments().orElse(new String[0]))
                .containsAll(List.of(words));
    }

    /** They have left our process tree, but still work in the test's folder. */
    private List<ProcessHandle> trainingProcesses() {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        servers.stream().noneMatch(server -> server.pid() == process.pid()))
                .filter(this::worksInTheFolder)
                .toList();
    }

    private boolean worksInTheFolder(ProcessHandle process) {
        try {
            return Files.isSameFile(Path.of("/proc/" + process.pid() + "/cwd"), dir);
        } catch (IOException e) {
            // It has ended, or belongs to another user.
            return false;
        }
    }
}
