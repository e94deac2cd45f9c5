package io.jarnetes.launcher.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The training of our own commands' cache. The packages' tests use real caches of all programs. */
@DisabledOnOs(OS.WINDOWS)
class TrainingTest {

    private static final String WRITE_CACHE = "echo \"$@\" > cache";
    private static final List<String> PKI = List.of("pki");

    @TempDir Path dir;

    private final CompletableFuture<Boolean> stop = new CompletableFuture<>();
    private Duration patience = Duration.ofMinutes(5);
    private Training training;

    @BeforeEach
    void createAJar() throws IOException {
        Path jar = FakeJava.jar(dir.resolve("j.jar"), "one");
        training = new Training(new Caches(jar, FakeJava.release(dir, "25")), dir + "/bench.jar");
    }

    /** The script runs two folders below the jar. */
    private Path train(String script) throws IOException, InterruptedException {
        List<String> java = List.of(FakeJava.program(dir, script).toString());
        training.run(
                PKI,
                false,
                new Jobs.Settings(java, patience, stop),
                new PrintStream(OutputStream.nullOutputStream()));
        return dir.resolve("j-cli.aot");
    }

    private void assertNothingIsKept() {
        assertThat(dir).isDirectoryNotContaining("glob:**{.aot,-training}");
    }

    @Test
    void aCacheIsTrainedOnceForEachJava() throws Exception {
        Path ofAKilledTraining = Files.createDirectories(dir.resolve("j-training/1/data"));
        Path cache = train(WRITE_CACHE);
        String text = Files.readString(cache, StandardCharsets.ISO_8859_1);
        assertThat(text).contains("-XX:-AOTAdapterCaching");
        assertThat(ofAKilledTraining).doesNotExist();
        Files.setLastModifiedTime(dir.resolve("j.jar"), FileTime.fromMillis(10_000));
        train("exit 1");
        Files.writeString(
                cache,
                text.replace(System.getProperty("java.vm.version"), "another"),
                StandardCharsets.ISO_8859_1);
        assertThat(training.missing(PKI)).containsExactly("cli");
    }

    @Test
    void withoutLoadGeneratorsTheCacheOfUpStandsIn() throws IOException {
        List<String> commands = List.of("etcd", "etcdctl");
        assertThat(training.missing(commands)).containsExactly("up", "etcdctl-tls", "etcdctl");
        Files.createFile(dir.resolve("bench.jar"));
        assertThat(training.missing(commands)).containsExactly("etcdctl-tls", "etcdctl", "etcd");
        assertThat(training.missing(List.of())).isEqualTo(Recipes.ALL);
    }

    @Test
    void aTrainingWhoseJarChangesKeepsNothing() {
        assertThatThrownBy(() -> train(WRITE_CACHE + "; echo more >> ../../j.jar"))
                .hasMessageEndingWith("was replaced during the training");
        assertNothingIsKept();
    }

    @Test
    void afterAFailureTheSameJarPauses() throws IOException {
        assertThatThrownBy(() -> train(WRITE_CACHE + "; echo last words; exit 1"))
                .isInstanceOf(IOException.class);
        assertThat(training.log())
                .content()
                .contains("last words", "pki init has ended with an error");
        assertNothingIsKept();
        Instant failed = Files.getLastModifiedTime(dir.resolve("j-training.failed")).toInstant();
        assertThat(training.hasJustFailed(failed.plusSeconds(60))).isTrue();
        assertThat(training.hasJustFailed(failed.plus(Duration.ofHours(2)))).isFalse();
        FakeJava.jar(dir.resolve("j.jar"), "two");
        assertThat(training.hasJustFailed(failed)).isFalse();
    }

    @Test
    void aTrainingBeginsAgainIfAPortIsTaken() throws Exception {
        String once = "! mkdir ../../tried || { echo 'address already in use'; exit 1; }\n";
        assertThat(train(once + WRITE_CACHE)).exists();
    }

    @Test
    void aTrainingThatHangsSaysWhatItWaitedFor() {
        patience = Duration.ofSeconds(1);
        assertThatThrownBy(() -> train("sleep 1000"))
                .hasMessage(
                        "time ran out while waiting for pki init; JARNETES_PATIENCE=2 waits twice as long");
        assertNothingIsKept();
    }

    @Test
    void aStopKillsTheJvmAndIsNoFailure() throws IOException {
        FutureTask<Path> task = new FutureTask<>(() -> train("echo $$; exec sleep 1000"));
        Thread.ofPlatform().start(task);
        Eventually.until("the JVM", () -> Files.readString(training.log()).endsWith("\n"));
        ProcessHandle jvm =
                ProcessHandle.of(Long.parseLong(Files.readString(training.log()).strip()))
                        .orElseThrow();
        stop.complete(true);
        assertThatThrownBy(task::get).hasRootCauseMessage("it was stopped");
        assertThat(jvm.isAlive()).isFalse();
        assertThat(dir.resolve("j-training.failed")).doesNotExist();
        assertNothingIsKept();
    }
}
