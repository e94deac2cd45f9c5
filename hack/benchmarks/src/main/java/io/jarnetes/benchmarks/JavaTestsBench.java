package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code hack/bench testing}: how long Java tests wait, as TestingBench reports it. */
final class JavaTestsBench {
    private static final Pattern FIGURE = Pattern.compile("(?m)^([a-z.]+) ([0-9.]+)$");

    private final Run run;
    private final Programs programs;
    private final Path target;

    JavaTestsBench(Run run) {
        this.run = run;
        programs = run.programs();
        target = programs.top().resolve("testing/core/target");
    }

    void run() throws IOException, InterruptedException {
        int rounds = run.rounds(7, 3);
        String method =
                """
                JUnit in a new JVM, with one member of etcd, all controllers and two nodes. `first`
                is the wait for the first test's client and namespace, and `first.jvm` counts it from
                the JVM's start. `deployment` is a test with two Pods, `reset` removes 100
                ConfigMaps, and `stop` follows the last test. Fabric8's mock server has no
                controllers, and only stores a Deployment. Rounds: %d, each with ten of both tests.
                """
                        .formatted(rounds);
        run.measure(
                Section.TESTING,
                "Fabric8's mock",
                method,
                figures -> {
                    for (int round = 0; round < rounds; round++) {
                        add(figures, true, junit("jarnetes"));
                        add(figures, false, junit("mock"));
                    }
                });
    }

    private static void add(Figures figures, boolean our, String output) {
        for (MatchResult line : FIGURE.matcher(output).results().toList()) {
            figures.add(
                    "testing.mock." + line.group(1), "ms", our, Double.parseDouble(line.group(2)));
        }
    }

    /** Runs JUnit in a JVM without options, as most users do. */
    private String junit(String server) throws IOException, InterruptedException {
        // A JVM opens every jar on its class path, so each side gets only those that its users
        // have.
        String wanted =
                "/(junit|assertj)/"
                        + (server.equals("mock") ? "|mock|/vertx/|/netty/|/bouncycastle/" : "");
        String jars =
                Stream.concat(
                                libraries("runtime"),
                                libraries("test").filter(Pattern.compile(wanted).asPredicate()))
                        .distinct()
                        .collect(Collectors.joining(":"));
        return Processes.output(
                List.of(
                        Programs.JAVA,
                        "-Djarnetes.runtime=" + programs.jar(),
                        "-cp",
                        target.resolve("test-classes")
                                + ":"
                                + target.resolve("classes")
                                + ":"
                                + jars,
                        "io.jarnetes.testing.TestingBench",
                        server));
    }

    private Stream<String> libraries(String scope) throws IOException {
        return Stream.of(Files.readString(target.resolve(scope + ".classpath")).strip().split(":"))
                .filter(file -> file.endsWith(".jar"));
    }
}
