package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Bundle;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcdctl as a process of its own, started by a launcher: pipes, bytes, variables and signals. */
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdctlInShellTest {

    private static final Path TOP = Checkout.root();

    private Jar etcd;
    private Tools tools;
    private Path dir;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        dir = temporary;
        String url = "http://127.0.0.1:" + TestPorts.take(1).getFirst();
        etcd =
                Jar.start(
                        dir,
                        List.of(
                                "etcd",
                                "--data-dir=" + dir.resolve("data"),
                                "--listen-client-urls=" + url,
                                "--advertise-client-urls=" + url,
                                "--listen-peer-urls=http://127.0.0.1:"
                                        + TestPorts.take(1).getFirst()));
        etcd.awaitOutput("ready to serve client requests");
        tools =
                Tools.of(
                                Map.of(
                                        "ETCDCTL_ENDPOINTS",
                                        url,
                                        "ETCDCTL_COMMAND_TIMEOUT",
                                        "120s",
                                        "ETCDCTL_DIAL_TIMEOUT",
                                        "120s",
                                        "JAVA_HOME",
                                        Bundle.find()
                                                .map(bundle -> bundle.folder() + "/java")
                                                .orElse(System.getProperty("java.home")),
                                        "JARNETES_JAR",
                                        Bundle.find()
                                                .map(Bundle::jar)
                                                .orElse(TOP.resolve("launcher/target/jarnetes.jar"))
                                                .toString()))
                        .patient();
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    private Tools.Result run(String script) {
        return tools.run(
                "cd '%s'; . '%s/hack/lib/flags'; ours() (run_jar etcdctl etcdctl \"$@\"); %s"
                        .formatted(dir, TOP, script));
    }

    @Test
    void aWatchEndsWhenItsReaderIsGone() {
        // The value is larger than the pipe's buffer.
        assertThat(
                        run("head -c 1200000 /dev/zero | ours put large; ours watch --rev 1 large | head -n 1; echo ${PIPESTATUS[0]}")
                                .output())
                .isEqualTo("OK\nPUT\n141\n");
    }

    @Test
    void theCommandTimeoutMayComeFromItsVariable() {
        assertThat(run("ETCDCTL_COMMAND_TIMEOUT=1ns ours get town").output())
                .endsWith("Error: context deadline exceeded\n");
    }

    @Test
    void wordsAreBytesAndFlagsMayComeFirst() {
        assertThat(
                        run("ours put town $'K\\xf6ln'; ours --consistency s get town --print-value-only | od -An -tx1")
                                .output())
                .isEqualTo("OK\n 4b f6 6c 6e 0a\n");
    }

    @Test
    void aCommandUnderALockGetsTheCallersEnvironment() {
        String print = " ours lock l -- sh -c 'echo ${LC_ALL-unset} ${JARNETES_COMMAND-unset}';";

        assertThat(run("unset LC_ALL LC_CTYPE LANG;" + print + "export LC_ALL=C;" + print).output())
                .isEqualTo("unset unset\nC unset\n");
    }

    @ParameterizedTest
    @CsvSource({
        "sh -c \"kill \\$\\$\", 143, exit status 143",
        "sh -c \"exit 3\", 3, exit status 3",
        "echo $(printf \"K\\366ln\"), 1, exec: the argument \"K\\xf6ln\" is not UTF-8",
        "/dev/null, 1, fork/exec /dev/null: permission denied"
    })
    void aLockReportsHowItsCommandEnded(String command, int status, String error) {
        Tools.Result result = run("ours lock l -- " + command);

        assertThat(result.output()).isEqualTo("Error: " + error + "\n");
        assertThat(result.status()).isEqualTo(status);
    }

    @Test
    void withoutALauncherALockRefusesWordsThatItsLocaleWouldChange() {
        Tools.Result result =
                run(
                        "LC_ALL=C $JAVA_HOME/bin/java -jar $JARNETES_JAR etcdctl lock l -- echo $'K\\xc3\\xb6ln'");

        assertThat(result.output()).contains("set LC_ALL=C.UTF-8").doesNotContain("K??ln");
        assertThat(result.status()).isOne();
    }

    @Test
    void readingASnapshotPrintsNoWarningsOfTheRuntime() {
        Tools.Result result = run("ours snapshot save s.db && ours snapshot status s.db");

        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).doesNotContain("WARNING");
    }
}
