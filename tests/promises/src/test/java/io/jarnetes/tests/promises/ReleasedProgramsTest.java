package io.jarnetes.tests.promises;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.tests.support.scenarios.Scenario;
import io.jarnetes.tests.support.scenarios.ScenarioTest;
import io.jarnetes.tests.support.scenarios.Scenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every program in {@code tests/released}, whose README says what they may rely on. */
@Tag("released")
class ReleasedProgramsTest {

    /** Two Mavens must not download at once. */
    private static final Object MAVEN = new Object();

    @TempDir static Path installed;

    @BeforeAll
    static void install() throws Exception {
        try (UserShell shell = shell(installed)) {
            shell.run("bash \"$STEPS/install.sh\"");
        }
    }

    /** Otherwise JUnit would warn about every link that leads out of its folder. */
    @AfterAll
    static void removeLinks() throws Exception {
        try (UserShell shell = shell(installed)) {
            shell.run("rm -rf bin m2");
        }
    }

    static Stream<Named<String>> programs() {
        // Any change can break a promise, so each program always counts as changed.
        return Scenarios.choose(
                "released", Releases.programs().map(name -> new Scenario<>(name, name, _ -> true)));
    }

    @ScenarioTest
    @MethodSource("programs")
    @Execution(ExecutionMode.CONCURRENT)
    void passes(String program, @TempDir Path dir) throws Exception {
        Path path = Path.of(program);
        try (UserShell shell = shell(dir)) {
            shell.run("cp -R \"$RELEASED/%s\" .".formatted(path.getParent()));
            if (program.endsWith(".sh")) {
                // The trace shows the line that has failed, and stays out of redirected output.
                shell.run(
                        "cd %s && BASH_XTRACEFD=9 bash -x %s 9>&2"
                                .formatted(path.getParent(), path.getFileName()));
            } else {
                synchronized (MAVEN) {
                    assertThat(shell.run("cd " + program + " && bash \"$STEPS/test-project.sh\""))
                            .containsPattern(
                                    "Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0\n");
                }
            }
            shell.awaitNoProcesses();
        }
    }

    private static UserShell shell(Path dir) throws IOException {
        Path clone = Checkout.path(System.getenv().getOrDefault("RELEASED_CHECKOUT", ""));
        String java = System.getProperty("java.home");
        Path kubectl = UpstreamPrograms.path("kubectl/usr/bin");
        Path etcdctl = UpstreamPrograms.path("etcd-3.5.30/usr/bin");
        Map<String, String> env = new HashMap<>();
        env.put(
                "PATH",
                "%s/bin:%s:%s:%s/bin:%s"
                        .formatted(installed, kubectl, etcdctl, java, System.getenv("PATH")));
        env.put("JAVA_HOME", java);
        env.put("CLONE", clone.toString());
        env.put("JAR", clone + "/launcher/target/jarnetes.jar");
        env.put(
                "FREE_PORTS",
                TestPorts.take(3).stream().map(String::valueOf).collect(joining(" ")));
        env.put("JARNETES_TRAINING", "off");
        env.put("ETCDCTL_DIAL_TIMEOUT", "25s");
        env.put("ETCDCTL_COMMAND_TIMEOUT", "25s");
        // Only the runner's own steps use these.
        env.put("RELEASED", Releases.FOLDER.toString());
        env.put("STEPS", Checkout.path("tests/promises/src/test/testdata").toString());
        env.put("INSTALLED", installed.toString());
        env.put("CHECKOUT", Checkout.root().toString());
        return new UserShell(dir, env);
    }
}
