package io.jarnetes.challenges.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.challenges.format.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class TrialShellTest {

    private final Map<String, String> env = new HashMap<>(Map.of("PATH", "/usr/bin:/bin"));
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private Duration limit = Duration.ofMinutes(5);

    @TempDir Path dir;

    private TrialShell.Result run(String... blocks) throws Exception {
        Files.writeString(dir.resolve("jarnetes.env"), "export KUBECONFIG=own\n");
        TrialShell shell =
                new TrialShell(new Invocation(List.of(), env, System.out, System.err, stop), limit);
        try {
            return shell.run(
                    IntStream.range(0, blocks.length)
                            .mapToObj(i -> new Script("block " + i, blocks[i]))
                            .toList(),
                    dir,
                    Files.createTempDirectory(dir, "it's "));
        } finally {
            shell.endProcesses();
        }
    }

    @Test
    void blocksShareAShellThatEndsAtTheFirstFailure() throws Exception {
        assertThat(run("a=1; ls -A; cat", "echo $a >&2; (exit 3); echo no", "echo no"))
                .isEqualTo(
                        new TrialShell.Result(
                                "block 1", "a command of this block failed with status 3", "1\n"));
    }

    @Test
    void noVariableOfAnotherClusterIsLeft() throws Exception {
        for (String name :
                List.of(
                        "KUBECONFIG",
                        "KUBERNETES_MASTER",
                        "ETCDCTL_USER",
                        "JARNETES_DATA_DIR",
                        "JARNETES_CHALLENGES_DIR",
                        "UNRELATED")) {
            env.put(name, "other-cluster");
        }
        assertThat(run("env | grep =other-cluster; echo $KUBECONFIG").output())
                .isEqualTo("UNRELATED=other-cluster\nown\n");
    }

    @Test
    void onlyTheEndOfALongOutputIsKept() throws Exception {
        assertThat(run("seq 100000").output()).hasSize(8192).endsWith("\n99999\n100000\n");
    }

    @Test
    void theTimeLimitEndsTheCommands() throws Exception {
        limit = Duration.ofMillis(10);
        assertThat(run("sleep 1000").problem()).contains("didn't end");
    }

    @Test
    @Timeout(120)
    void aStopEndsTheCommands() throws Exception {
        stop.complete(null);
        assertThat(run("sleep 1000").problem()).isNotNull();
    }

    @Test
    @Timeout(120)
    void backgroundJobsAreEnded() throws Exception {
        long pid = Long.parseLong(run("sleep 1000 > /dev/null 2>&1 & echo $!").output().strip());
        // A process that nobody reaps counts as alive, but has no command.
        while (ProcessHandle.of(pid).flatMap(job -> job.info().command()).isPresent()) {
            assertThat(Thread.interrupted()).isFalse();
        }
    }

    @Test
    void aMissingShellIsNamed() {
        env.put("PATH", dir.toString());
        assertThatThrownBy(() -> run("true"))
                .hasMessageContaining("needs sh, which is not on the PATH");
    }
}
