package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench launchers jdk}: {@code up} on a newer JDK, beside the JDK with which everything
 * else is measured.
 */
final class NewerJdkBench {
    private final Run run;
    private final Path newer;
    private final int settleSeconds;

    private NewerJdkBench(Run run) {
        this.run = run;
        this.newer = run.programs().peers().resolve("newer-jdk/home");
        this.settleSeconds = run.size(5, 5, 0);
    }

    static void run(Run run) throws IOException, InterruptedException {
        if (run.wants(Section.NEWER_JDK)) {
            new NewerJdkBench(run).measure();
        }
    }

    private void measure() throws IOException, InterruptedException {
        int rounds = run.rounds(7, 3);
        String version = Processes.output(List.of(newer + "/bin/java", "--version"));
        String method =
                """
                A new `up` on %s, through `hack/run` and through the launchers of `hack/install`.
                Both JDKs run the same jar, and each has had its training. `start` lasts until `up`
                is ready, and memory is measured %d s later. Rounds: %d, in turn.
                """
                        .formatted(version.lines().findFirst().orElse(""), settleSeconds, rounds);
        run.measure(
                Section.NEWER_JDK,
                "JDK " + Runtime.version().feature(),
                method,
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        boolean ours = turn % 2 == 0;
                        start(figures, "run", ours, run.programs().top().resolve("hack/run"));
                        String installed = ours ? "bin-newer-jdk/jarnetes" : "bin/jarnetes";
                        start(
                                figures,
                                "installed",
                                ours,
                                run.programs().cache().resolve(installed));
                    }
                });
    }

    private void start(Figures figures, String way, boolean ours, Path launcher)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(launcher.toString(), "up", "--ephemeral-ports")
                        .directory(Files.createTempDirectory(run.work(), way).toFile())
                        .redirectErrorStream(true);
        String javaHome = ours ? newer.toString() : System.getProperty("java.home");
        builder.environment().put("JAVA_HOME", javaHome);
        // The newer JDK has only the cache of `up`, and would train the others meanwhile.
        builder.environment().put("JARNETES_TRAINING", "off");
        String name = "launchers.jdk." + way;
        long began = System.nanoTime();
        Process up = builder.start();
        try (BufferedReader output = up.inputReader()) {
            awaitReady(output);
            figures.add(name + ".start", "ms", ours, Processes.millisSince(began));
            figures.add(name + ".start.cpu", "ms", ours, Proc.cpuMicros(up.pid()) / 1e3);
            TimeUnit.SECONDS.sleep(settleSeconds);
            figures.add(name + ".rss", "MiB", ours, Proc.rssMib(up.pid()));
        } finally {
            up.destroyForcibly().waitFor();
        }
    }

    private static void awaitReady(BufferedReader output) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("ready in")) {
                return;
            }
            text.append('\n').append(line);
        }
        throw new IOException("`up` has ended before it was ready:" + text);
    }
}
