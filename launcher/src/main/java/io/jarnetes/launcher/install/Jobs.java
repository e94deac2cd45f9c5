package io.jarnetes.launcher.install;

import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.cluster.up.Detached;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The JVMs of one training run. They share a folder and a log, and may take as long as they make
 * progress, however slow the machine is. Closing this kills them.
 */
final class Jobs implements AutoCloseable {

    /** A JVM that is busy for this many times the patience is in a loop. */
    private static final int BUSY_FACTOR = 30;

    /** The exit statuses after SIGHUP, SIGINT and SIGTERM. */
    private static final List<Integer> SIGNALLED = List.of(129, 130, 143);

    static final int POLL_MILLIS = 100;

    /**
     * @param java the command that starts a JVM
     * @param patience how long a JVM may be idle
     * @param stop makes every wait fail
     */
    record Settings(List<String> java, Duration patience, CompletableFuture<Boolean> stop) {
        void failIfStopped() throws IOException {
            if (stop.isDone()) {
                throw new IOException("it was stopped");
            }
        }
    }

    /** A JVM has ended with an error, as opposed to running out of time or being stopped. */
    static final class FailedException extends IOException {
        private static final long serialVersionUID = 1;

        private FailedException(String what) {
            super(what + " has ended with an error");
        }
    }

    private final Settings settings;
    private final Path folder;
    private final Path log;
    private final List<Process> running = new ArrayList<>();

    Jobs(Settings settings, Path folder, Path log) {
        this.settings = settings;
        this.folder = folder;
        this.log = log;
    }

    /** Prepares a JVM without the settings that are meant for the user's own programs. */
    static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = Platform.current().process(command).redirectErrorStream(true);
        Detached.OPTION_VARIABLES.forEach(builder.environment()::remove);
        builder.environment()
                .keySet()
                .removeIf(name ->
                        name.matches("(ETCD|ETCDCTL|JARNETES)_(?!PATIENCE).*|NOTIFY_SOCKET"));
        return builder;
    }

    Path folder() {
        return folder;
    }

    List<String> command(List<String> arguments) {
        return Stream.concat(settings.java().stream(), arguments.stream()).toList();
    }

    Process start(List<String> arguments) throws IOException {
        running.add(
                builder(command(arguments))
                        .directory(folder.toFile())
                        .redirectOutput(Redirect.appendTo(log.toFile()))
                        .start());
        return running.getLast();
    }

    /** Waits until a JVM has ended with success. The others must outlive it. */
    void finish(String what, Process job) throws IOException, InterruptedException {
        await(what, job, () -> !job.isAlive() && job.exitValue() == 0);
        running.remove(job);
    }

    /** Runs a JVM that must succeed, and returns what has been added to the log meanwhile. */
    String output(String what, List<String> arguments) throws IOException, InterruptedException {
        int before = Math.toIntExact(Files.size(log));
        finish(what, start(arguments));
        return Files.readString(log, StandardCharsets.ISO_8859_1).substring(before);
    }

    void await(String what, Process job, BooleanSupplier condition)
            throws IOException, InterruptedException {
        Duration patience = settings.patience();
        ProgressTimeout idle = new ProgressTimeout(patience, () -> progress(job));
        ProgressTimeout busy = new ProgressTimeout(patience.multipliedBy(BUSY_FACTOR));
        while (true) {
            job.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            settings.failIfStopped();
            boolean anyEnded = !running.stream().allMatch(Process::isAlive);
            if (condition.getAsBoolean()) {
                return;
            }
            if (anyEnded) {
                // A terminal's signal reaches all our processes at once, and that is no failure.
                if (running.stream()
                        .anyMatch(
                                each -> !each.isAlive() && SIGNALLED.contains(each.exitValue()))) {
                    settings.stop().complete(true);
                }
                throw new FailedException(what);
            }
            if (idle.exhausted() || busy.exhausted()) {
                throw new IOException(
                        "time ran out while waiting for %s; JARNETES_PATIENCE=%d waits twice as long"
                                .formatted(what, 2 * patience.toSeconds()));
            }
        }
    }

    boolean hasLogged(String text) {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException e) {
            return false;
        }
    }

    /** Progress is more output, or two more seconds of CPU time, which no idle server uses. */
    private long progress(Process job) {
        long seconds =
                tree(job).stream()
                        .flatMap(process -> process.info().totalCpuDuration().stream())
                        .mapToLong(Duration::toSeconds)
                        .sum();
        return log.toFile().length() + seconds / 2;
    }

    private static List<ProcessHandle> tree(Process job) {
        return Stream.concat(Stream.of(job.toHandle()), job.descendants()).toList();
    }

    @Override
    public void close() {
        running.forEach(job -> tree(job).forEach(ProcessHandle::destroyForcibly));
        running.forEach(job -> job.onExit().join());
    }
}
