package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.log.RotatedFile;
import io.jarnetes.cluster.directory.LogFile;
import io.jarnetes.launcher.Commands;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code jarnetes logs}. */
class LogsCommandTest {

    private static final long LIMIT_NANOS = 30_000_000_000L;

    @TempDir Path dir;

    @BeforeEach
    void fill() throws Exception {
        Files.createDirectories(dir.resolve("logs"));
        Files.writeString(dir.resolve("logs/etcd-1.log"), "a1\na2\na3\n");
        Files.writeString(dir.resolve("logs/etcd-2.log"), "b1\n");
        Files.writeString(dir.resolve("logs/kube-apiserver.log"), "k1\nk2\n");
    }

    private String logs(String... words) throws Exception {
        String[] all = java.util.Arrays.copyOf(words, words.length + 1);
        all[words.length] = "--data-dir=" + dir;
        return Commands.run(new LogsCommand(), all).output();
    }

    @Test
    void printsOneComponentAGroupOrAll() throws Exception {
        assertThat(logs("kube-apiserver")).isEqualTo("k1\nk2\n");
        assertThat(logs("etcd", "--tail", "1")).isEqualTo("etcd-1 | a3\netcd-2 | b1\n");
        assertThat(logs("etcd-1", "--tail=3")).isEqualTo("a1\na2\na3\n");
        assertThat(logs("etcd-1", "--tail=9")).isEqualTo("a1\na2\na3\n");
        assertThat(logs()).startsWith("etcd-1 | a1\n").endsWith("kube-apiserver | k2\n");
    }

    @Test
    void rotatedFilesBelongToTheirComponent() throws Exception {
        Files.writeString(dir.resolve("logs/etcd-2-2026-01-02T15-04-05.000.log"), "old\n");
        Files.writeString(dir.resolve("logs/etcd-2-2026-01-03T15-04-05.000.log"), "newer\na");
        assertThat(logs("etcd-2")).isEqualTo("old\nnewer\nab1\n");
        assertThat(logs("etcd-2", "--tail=2")).isEqualTo("newer\nab1\n");
        assertThat(logs("etcd-2", "--tail=" + Integer.MAX_VALUE)).startsWith("old\n");
        assertThatThrownBy(() -> logs("x"))
                .hasMessageEndingWith("there are etcd-1, etcd-2, kube-apiserver");
    }

    @Test
    void followingLosesAndRepeatsNothingWhenTheLogRotates() throws Exception {
        Path log = dir.resolve("logs/etcd-2.log");
        RotatedFile.Limits limits = new RotatedFile.Limits(6, 0, Duration.ZERO, false);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        StringBuilder written = new StringBuilder("b1\n");
        try (RotatedFile writer = new RotatedFile(log, limits, Clock.systemUTC());
                LogFile reader = LogFile.open(log, "", 0)) {
            // The reader looks after no rotation, after one, and after several.
            for (int lines : List.of(1, 1, 2, 7, 1)) {
                for (int i = 0; i < lines; i++) {
                    String line = "%02d\n".formatted(written.length());
                    writer.write(line.getBytes(StandardCharsets.UTF_8));
                    written.append(line);
                }
                for (boolean more = true; more; ) {
                    more = reader.print(out);
                }
                assertThat(text.toString(StandardCharsets.UTF_8)).isEqualTo(written.toString());
            }
        }
    }

    @Test
    void missingLogsAndComponentsAreReported() {
        assertThatThrownBy(() -> logs("kube-apisrver"))
                .hasMessage("no component \"kube-apisrver\"; did you mean kube-apiserver?");
        assertThatThrownBy(() -> logs("x.*"))
                .hasMessage("no component \"x.*\"; there are etcd-1, etcd-2, kube-apiserver");
        assertThatThrownBy(() -> Commands.run(new LogsCommand(), "--data-dir=" + dir + "/none"))
                .hasMessageStartingWith("no logs in " + dir.resolve("none/logs") + "; ");
    }

    @Test
    void followingPrintsWholeLinesAsTheyCome() throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        CompletableFuture<Void> stop = new CompletableFuture<>();
        Invocation invocation =
                new Invocation(
                        List.of("etcd-2", "-f", "--data-dir=" + dir), Map.of(), out, out, stop);
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        ended.complete(new LogsCommand().run(invocation));
                    } catch (Exception e) {
                        ended.completeExceptionally(e);
                    }
                });
        await(text, "b1\n");
        Files.writeString(dir.resolve("logs/etcd-2.log"), "b2\nhal", StandardOpenOption.APPEND);
        await(text, "b1\nb2\n");
        Files.writeString(dir.resolve("logs/etcd-2.log"), "f\n", StandardOpenOption.APPEND);
        await(text, "b1\nb2\nhalf\n");
        stop.complete(null);
        assertThat(ended.get()).isZero();
    }

    private static void await(ByteArrayOutputStream text, String wanted) {
        long end = System.nanoTime() + LIMIT_NANOS;
        while (!text.toString(StandardCharsets.UTF_8).equals(wanted) && System.nanoTime() < end) {
            LockSupport.parkNanos(5_000_000);
        }
        assertThat(text.toString(StandardCharsets.UTF_8)).isEqualTo(wanted);
    }
}
