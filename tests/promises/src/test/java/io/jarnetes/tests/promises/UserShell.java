package io.jarnetes.tests.promises;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs commands without a terminal, and without the variables that lead to the caller's clusters.
 * Closing it kills the processes that work in its private folder, which include detached ones.
 */
final class UserShell implements AutoCloseable {

    private static final long LIMIT_MINUTES = 8;

    private final Path dir;
    private final ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);
    private final Path log;

    UserShell(Path dir, Map<String, String> variables) throws IOException {
        this.dir = dir.toRealPath();
        log = dir.resolve("shell.log");
        Map<String, String> env = builder.directory(dir.toFile()).environment();
        env.keySet().removeIf(name -> name.matches("(JARNETES|ETCD|KUBE).*"));
        env.putAll(variables);
        env.put("KUBECONFIG", dir + "/no-kubeconfig");
        env.put("KUBECACHEDIR", dir + "/kubectl-cache");
    }

    /** Runs a script, which must succeed, and returns its output. */
    String run(String script) throws IOException, InterruptedException {
        Process process =
                builder.command("setsid", "--wait", "bash", "-ec", script)
                        .redirectOutput(log.toFile())
                        .start();
        process.getOutputStream().close();
        boolean ended = process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES);
        String output = new String(Files.readAllBytes(log), UTF_8);
        assertThat(ended)
                .withFailMessage(
                        "%s%nstill runs after %d minutes:%n%s", script, LIMIT_MINUTES, output)
                .isTrue();
        assertThat(process.exitValue())
                .withFailMessage("%s%nexited with %d:%n%s", script, process.exitValue(), output)
                .isZero();
        return output;
    }

    void awaitNoProcesses() {
        Eventually.until("the program has left no process behind", () -> started().isEmpty());
    }

    private List<ProcessHandle> started() {
        return ProcessHandle.allProcesses().filter(this::worksHere).toList();
    }

    private boolean worksHere(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(dir);
        } catch (IOException _) {
            // It has ended, or belongs to another user.
            return false;
        }
    }

    @Override
    public void close() {
        Eventually.until(
                "the program's processes are killed",
                () -> {
                    List<ProcessHandle> left = started();
                    left.forEach(ProcessHandle::destroyForcibly);
                    return left.isEmpty();
                });
    }
}
