package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The output of {@code up}: which component it waits for, which are ready, and what to do next. */
class StartLogTest {

    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final AtomicLong nanos = new AtomicLong(7);
    private final StartLog log =
            new StartLog(
                    new PrintStream(text, true, StandardCharsets.UTF_8),
                    nanos::get,
                    new CommandName("jarnetes"));

    private void pass(double seconds) {
        nanos.addAndGet((long) (seconds * 1e9));
    }

    @Test
    void nothingIsPrintedBeforeTheFirstWait() {
        assertThat(text.toString(StandardCharsets.UTF_8)).isEmpty();
        log.waiting("etcd");
        log.waiting("etcd");
        pass(1);
        log.up("etcd", "https://127.0.0.1:2379");
        log.waiting("kube-apiserver");
        pass(0.5);
        log.up("kube-apiserver", "https://127.0.0.1:6443");
        assertThat(text.toString(StandardCharsets.UTF_8))
                .isEqualTo(
                        """
                        waiting for etcd
                        etcd                     https://127.0.0.1:2379
                        kube-apiserver           https://127.0.0.1:6443
                        """);
    }

    @Test
    void aSlowStartIsNeverSilentForLong() {
        log.waiting("etcd");
        pass(3);
        log.up("etcd", "x");
        for (int i = 0; i < 30; i++) {
            pass(0.5);
            log.waiting("kube-apiserver");
        }
        assertThat(text.toString(StandardCharsets.UTF_8))
                .isEqualTo(
                        """
                        waiting for etcd
                        etcd                     x
                        waiting for kube-apiserver (5 s so far)
                        waiting for kube-apiserver (15 s so far)
                        """);
    }

    private static String ready(String dir, boolean bold, UserShell shell) {
        return ReadyText.of(
                ClusterSpec.usual(Path.of(dir)),
                "",
                bold,
                new ShellSyntax(shell),
                new CommandName("j"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the paths are Unix's")
    void theNextStepsAreInTheUsersShell() {
        assertThat(ready("/a b", false, UserShell.POWERSHELL))
                .contains(
                        "  j env --shell powershell --data-dir '/a b' | Invoke-Expression\n",
                        "snapshots: Remove-Item -Recurse -LiteralPath '/a b'\n");
        assertThat(ready("/a b", false, UserShell.CMD))
                .contains(
                        "  j env --shell cmd --data-dir \"/a b\" > ",
                        " && call ",
                        "snapshots: rmdir /s /q \"/a b\"\n");
        assertThat(ready("/a b", false, UserShell.FISH))
                .contains("  j env --shell fish --data-dir '/a b' | source\n");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the paths are Unix's")
    void theNextStepsWorkFromAnyFolder() {
        assertThat(ready("/my data", false, UserShell.SH))
                .contains(
                        "\n  . '/my data/jarnetes.env'\n",
                        "\n  kubectl get nodes\n  j etcdctl get ",
                        "Logs:        '/my data/logs'\n",
                        "rm -r '/my data'\n")
                .doesNotContain("\u001b", "<", ">");
        assertThat(new CommandName("hack/run").fromAnyFolder(new ShellSyntax(UserShell.SH)))
                .matches("'?/.*/hack/run'?");
        assertThat(ready("/d", true, UserShell.SH))
                .contains("\n  \u001b[1m. /d/jarnetes.env\u001b[0m\n");
    }
}
