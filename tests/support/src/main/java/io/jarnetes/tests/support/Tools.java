package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** A shell with upstream's kubectl and etcdctl, from {@link UpstreamPrograms}. */
public final class Tools {

    /**
     * Export lines for a command that gets one try: etcdctl's limits are too short beside other
     * tests.
     */
    public static final String PATIENT_ETCDCTL =
            "export ETCDCTL_DIAL_TIMEOUT=25s\nexport ETCDCTL_COMMAND_TIMEOUT=25s\n";

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(60);
    private static final Duration CONDITION_LIMIT = Duration.ofSeconds(240);
    private static final long LOOK_NANOS = 100_000_000;

    private final Map<String, String> env = new TreeMap<>();
    private Duration limit = COMMAND_LIMIT;

    /** The exit status of a command, and its output from both streams. */
    public record Result(String output, int status) {}

    /** Tools for the control plane that has this kubeconfig in its data directory. */
    public static Tools ofUp(Path kubeconfig) {
        try {
            return ofEnv(Files.readString(kubeconfig.resolveSibling("../jarnetes.env")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tools with the variables of export lines. */
    public static Tools ofEnv(String exports) {
        Tools tools = new Tools();
        for (String line : exports.split("\n")) {
            String pair = line.substring("export ".length());
            int at = pair.indexOf('=');
            tools.env.put(pair.substring(0, at), pair.substring(at + 1).replace("'", ""));
        }
        return tools;
    }

    public static Tools of(Map<String, String> variables) {
        Tools tools = new Tools();
        tools.env.putAll(variables);
        return tools;
    }

    public Map<String, String> variables() {
        return Map.copyOf(env);
    }

    /** The same tools with a longer time limit, for commands that build something. */
    public Tools patient() {
        return within(Duration.ofMinutes(10));
    }

    /** The same tools with this time limit for each command. */
    public Tools within(Duration longest) {
        limit = longest;
        return this;
    }

    /** Runs a command line in bash, with kubectl and etcdctl first in the PATH. */
    public Result run(String command) {
        Path home = UpstreamPrograms.folder();
        String path =
                home.resolve("kubectl/usr/bin")
                        + ":"
                        + home.resolve("etcd-3.5.30/usr/bin")
                        + ":"
                        + System.getenv("PATH");
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-c", command).redirectErrorStream(true);
        builder.environment().put(UpstreamPrograms.VARIABLE, home.toString());
        builder.environment().putAll(env);
        builder.environment().put("PATH", path);
        try {
            Path output = Files.createTempFile("tools", ".out");
            Process process = builder.redirectOutput(output.toFile()).start();
            process.getOutputStream().close();
            boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
            process.destroyForcibly();
            // The output may contain binary values; bytes that aren't UTF-8 are replaced.
            String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            Files.delete(output);
            if (!ended) {
                throw new AssertionError(
                        command + " took more than " + limit + ", and printed:\n" + text);
            }
            return new Result(text, process.exitValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs a command, which must succeed, and returns its output. */
    public String ok(String command) {
        Result result = run(command);
        assertThat(result.status()).as(command + "\n" + result.output()).isZero();
        return result.output();
    }

    /** Repeats a command until its output is as wanted; returns that output. */
    public String until(String command, Predicate<String> wanted) {
        long start = System.nanoTime();
        while (true) {
            String output = run(command).output();
            long waited = System.nanoTime() - start;
            if (wanted.test(output)) {
                return output;
            }
            if (waited > CONDITION_LIMIT.toNanos()) {
                throw new AssertionError(
                        command + " never printed the expected text; its last output:\n" + output);
            }
            // Each call takes processor time from the servers, so a long wait looks less often.
            LockSupport.parkNanos(Math.clamp(waited / 4, LOOK_NANOS, 10 * LOOK_NANOS));
        }
    }
}
