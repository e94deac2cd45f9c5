package io.jarnetes.tests.etcd.mixed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Upstream's etcdctl.
 *
 * @param program the path of its file
 * @param globals flags for every call
 */
public record Etcdctl(Path program, List<String> globals) {
    private static final long KILL_SECONDS = 30;

    public Etcdctl {
        globals = List.copyOf(globals);
    }

    public static Etcdctl of(Upstream upstream, List<String> endpoints) {
        return new Etcdctl(
                upstream.etcdctl(),
                List.of("--endpoints=" + String.join(",", endpoints), "--command-timeout=5s"));
    }

    /**
     * The result of a call.
     *
     * @param out standard output and error together
     */
    public record Outcome(int status, String out) {
        public boolean ok() {
            return status == 0;
        }
    }

    /** Runs a command and returns its output; the test fails if the command fails. */
    public String run(String... words) {
        Outcome outcome = attempt(words);
        if (!outcome.ok()) {
            throw new AssertionError(
                    "etcdctl "
                            + String.join(" ", words)
                            + " ("
                            + globals
                            + ") ended with "
                            + outcome.status()
                            + ": "
                            + outcome.out());
        }
        return outcome.out();
    }

    public Outcome attempt(String... words) {
        List<String> command = new ArrayList<>();
        command.add(program.toString());
        command.addAll(globals);
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("ETCDCTL_API", "3");
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            String out = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (!process.waitFor(KILL_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(command + " did not end");
            }
            return new Outcome(process.exitValue(), out);
        } catch (IOException e) {
            throw new IllegalStateException(command + " can't be run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during " + command, e);
        }
    }
}
