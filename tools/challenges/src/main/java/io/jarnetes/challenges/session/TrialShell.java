package io.jarnetes.challenges.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.Invocation;
import io.jarnetes.challenges.format.Script;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.os.Platform;
import io.jarnetes.text.Shell;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs an author's commands in a shell that is connected to one cluster, and to no other. */
final class TrialShell {

    private static final int KEPT_OUTPUT_BYTES = 8192;
    private static final long LOOK_MILLIS = 200;
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(2);

    /** Variables that may name another cluster or its credentials. */
    private static final Pattern FOREIGN =
            Pattern.compile("(?i)(KUBE|ETCD|HELM_KUBE|JARNETES_).*|(BASH_)?ENV|CDPATH");

    private static final Pattern HARMLESS =
            Pattern.compile("ETCDCTL_\\w+_TIMEOUT|JARNETES_(JVM|PATIENCE|TRAINING)");

    private final Path sh;
    private final Invocation invocation;
    private final Duration limit;
    private final Set<ProcessHandle> started = new LinkedHashSet<>();

    /**
     * @param where the block that ran last
     * @param problem null if all commands succeeded
     * @param output the end of what they printed
     */
    record Result(String where, @Nullable String problem, String output) {}

    TrialShell(Invocation invocation, Duration limit) {
        this.invocation = invocation;
        this.limit = limit;
        this.sh = find("sh", invocation.env(), "on Windows, use Git Bash or WSL");
    }

    /** A program on the PATH. */
    static Path find(String program, Map<String, String> env, String advice) {
        String path = env.getOrDefault("PATH", env.getOrDefault("Path", ""));
        return Stream.of(path.split(File.pathSeparator))
                .flatMap(dir -> Stream.of(new File(dir, program), new File(dir, program + ".exe")))
                .filter(file -> file.isFile() && file.canExecute())
                .map(file -> file.toPath().toAbsolutePath())
                .findFirst()
                .orElseThrow(() ->
                        new UserException(
                                "the test needs %s, which is not on the PATH: %s"
                                        .formatted(program, advice)));
    }

    /**
     * Runs blocks in one shell, until a command fails.
     *
     * @param scratch an empty folder, for the script and its working folder
     */
    Result run(List<Script> blocks, Path dataDir, Path scratch)
            throws IOException, InterruptedException {
        Path reached = Files.writeString(scratch.resolve("reached"), "");
        Path jobs = Files.writeString(scratch.resolve("jobs"), "");
        StringBuilder script = new StringBuilder(". \"$JARNETES_DATA_DIR/jarnetes.env\"\n");
        script.append("trap %s EXIT\n".formatted(Shell.quoted("jobs -p >> " + quoted(jobs))));
        for (Script block : blocks) {
            script.append("\necho >> %s\n%s".formatted(quoted(reached), block.commands()));
        }
        Process process = start(Files.writeString(scratch.resolve("script"), script), dataDir);
        AtomicReference<byte[]> tail = new AtomicReference<>(new byte[0]);
        Thread reader = Thread.ofPlatform().daemon().start(() -> keepTail(process, tail));
        String problem = await(process);
        // Once the shell has ended, its background jobs are no longer its descendants.
        for (String pid : Files.readAllLines(jobs)) {
            ProcessHandle.of(Long.parseLong(pid.strip())).ifPresent(started::add);
        }
        // A background job may keep the pipe open.
        reader.join(LAST_OUTPUT.toMillis());
        Script last = blocks.get(Math.clamp(Files.size(reached) - 1, 0, blocks.size() - 1));
        return new Result(
                last.where(), problem, new String(Objects.requireNonNull(tail.get()), UTF_8));
    }

    private static String quoted(Path file) {
        return Shell.quoted(file.toString());
    }

    private Process start(Path script, Path dataDir) throws IOException {
        ProcessBuilder builder =
                Platform.current().process(List.of(sh.toString(), "-e", script.toString()));
        Map<String, String> env = builder.environment();
        env.putAll(invocation.env());
        env.keySet()
                .removeIf(name ->
                        FOREIGN.matcher(name).matches() && !HARMLESS.matcher(name).matches());
        env.put("JARNETES_DATA_DIR", dataDir.toString());
        env.put("KUBECACHEDIR", script.resolveSibling("cache").toString());
        // Students don't have the author's aliases and defaults for kubectl.
        env.put("KUBERC", "off");
        builder.directory(Files.createDirectory(script.resolveSibling("work")).toFile());
        Process process = builder.redirectErrorStream(true).start();
        started.add(process.toHandle());
        process.getOutputStream().close();
        return process;
    }

    private static void keepTail(Process process, AtomicReference<byte[]> tail) {
        byte[] buffer = new byte[2 * KEPT_OUTPUT_BYTES];
        int length = 0;
        try (InputStream in = process.getInputStream()) {
            int count;
            while ((count = in.read(buffer, length, KEPT_OUTPUT_BYTES)) >= 0) {
                int end = length + count;
                length = Math.min(end, KEPT_OUTPUT_BYTES);
                System.arraycopy(buffer, end - length, buffer, 0, length);
                tail.set(Arrays.copyOf(buffer, length));
            }
        } catch (IOException e) {
            // The pipe was closed with the process; what has been read stays.
        }
    }

    private @Nullable String await(Process process) throws InterruptedException {
        ProgressTimeout timeout = new ProgressTimeout(limit);
        while (!process.waitFor(Math.min(LOOK_MILLIS, limit.toMillis()), TimeUnit.MILLISECONDS)) {
            started.removeIf(each -> !each.isAlive());
            process.descendants().forEach(started::add);
            if (invocation.stop().isDone() || timeout.exhausted()) {
                endProcesses();
                return "the commands didn't end within " + limit.toSeconds() + " seconds";
            }
        }
        int status = process.exitValue();
        return status == 0 ? null : "a command of this block failed with status " + status;
    }

    /** Ends what the commands have left running. */
    void endProcesses() {
        for (ProcessHandle process : started) {
            if (process.isAlive()) {
                List<ProcessHandle> descendants = process.descendants().toList();
                process.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
            }
        }
        started.clear();
    }
}
