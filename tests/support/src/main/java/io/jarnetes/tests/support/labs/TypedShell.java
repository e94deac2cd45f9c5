package io.jarnetes.tests.support.labs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.tests.support.Tools;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A bash process that runs one command after the other, and keeps its folder and variables in
 * between. Commands have no input, and both their streams count as output.
 */
public final class TypedShell implements AutoCloseable {

    private static final String END = "end-of-command ";
    private static final long LIMIT_SECONDS = 120;

    private final Process process;
    private final Writer in;
    private final BufferedReader out;
    private final long limitSeconds;

    /**
     * @param bash the command line of the shell
     * @param env variables besides those of this process
     */
    public TypedShell(List<String> bash, Map<String, String> env) throws IOException {
        this(bash, env, LIMIT_SECONDS);
    }

    /**
     * @param limitSeconds for each command
     */
    public TypedShell(List<String> bash, Map<String, String> env, long limitSeconds)
            throws IOException {
        this.limitSeconds = limitSeconds;
        ProcessBuilder builder = new ProcessBuilder(bash).redirectErrorStream(true);
        builder.environment().putAll(env);
        process = builder.start();
        in = process.outputWriter(UTF_8);
        out = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
        // Gives each job its own process group, so that signals reach only that job, and creates a
        // folder for output.
        run("set -m; typed=$(mktemp -d); : > \"$typed/out\"");
    }

    /** Runs a command and waits for it. */
    public Tools.Result run(String command) {
        return type("{ :; " + command + "\n} >\"${typed:-/tmp}/out\" 2>&1 </dev/null", "out");
    }

    /** Starts a command in the background, under a name. */
    void start(String name, String command) {
        type(
                "{ %s\n} >\"$typed/%s\" 2>&1 </dev/null & job_%s=$!".formatted(command, name, name),
                name);
    }

    /** The output of a background command so far. */
    String output(String name) {
        return type(":", name).output();
    }

    /**
     * Ends a background command with SIGTERM and returns its complete output. A shell that runs in
     * the background can't send the signal of Ctrl-C.
     */
    String interrupt(String name) {
        // Suppresses bash's message that the job was terminated.
        String end = "{ kill -- -$job_%1$s; wait $job_%1$s; } 2>/dev/null";
        return type(end.formatted(name), name).output();
    }

    private Tools.Result type(String text, String file) {
        // If a command hangs, its shell is killed, which also ends the wait.
        CompletableFuture<Void> limit =
                CompletableFuture.runAsync(
                        this::kill,
                        CompletableFuture.delayedExecutor(limitSeconds, TimeUnit.SECONDS));
        try {
            in.write(text);
            in.write(
                    "\nstatus=$?; cat \"${typed:-/tmp}/%s\"; printf '\\n%s%%s\\n' $status\n"
                            .formatted(file, END));
            in.flush();
            StringBuilder output = new StringBuilder();
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(END)) {
                    // Remove the line feed that we printed before the end mark.
                    output.setLength(Math.max(0, output.length() - 1));
                    int status = Integer.parseInt(line.substring(END.length()));
                    return new Tools.Result(output.toString(), status);
                }
                output.append(line).append('\n');
            }
            throw new AssertionError("the shell ended after " + text + "\n" + output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            limit.cancel(false);
        }
    }

    /** A child that lived on would keep the output open. */
    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    @Override
    public void close() {
        try {
            in.write("kill $(jobs -p) 2>/dev/null; rm -rf \"$typed\"; exit\n");
            in.close();
            process.waitFor();
        } catch (IOException e) {
            process.destroy();
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
        }
    }
}
