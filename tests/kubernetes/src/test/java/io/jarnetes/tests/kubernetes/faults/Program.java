package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A program, whose processes come and go and share one log. Thread-safe. */
final class Program {
    private final String name;
    private final Path log;
    private final ProcessBuilder builder;
    private final Consumer<Program> onOwnEnd;
    private Process process;
    private boolean stopped;

    /**
     * Starts it.
     *
     * @param onOwnEnd is called a second after it has ended without a signal from us
     */
    Program(String name, List<String> command, Path data, Path logs, Consumer<Program> onOwnEnd) {
        this.name = name;
        this.onOwnEnd = onOwnEnd;
        log = logs.resolve(name + ".log");
        builder =
                new ProcessBuilder(command)
                        .directory(data.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(log.toFile()));
        process = launch();
    }

    private synchronized Process launch() {
        try {
            Process started = builder.start();
            var _ =
                    started.onExit()
                            .thenAcceptAsync(
                                    this::ended,
                                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void ended(Process which) {
        if (which.equals(process) && !stopped) {
            Timeline.note(name + " has ended by itself with status " + which.exitValue());
            onOwnEnd.accept(this);
        }
    }

    /** Starts it again. A process that is still shutting down is killed first. */
    synchronized void restart() {
        process.destroyForcibly().onExit().join();
        stopped = false;
        process = launch();
    }

    /** Sends KILL or TERM, and returns what starts the program again. */
    synchronized Runnable stop(String signal) {
        stopped = true;
        signal(process, signal);
        return this::restart;
    }

    /** Returns what lets the program continue. */
    synchronized Runnable pause() {
        Process paused = process;
        signal(paused, "STOP");
        return () -> signal(paused, "CONT");
    }

    /** The process may have ended by itself just now, so the result doesn't count. */
    private static void signal(Process process, String signal) {
        Tools.of(Map.of()).run("kill -" + signal + " " + process.pid());
    }

    synchronized boolean runs() {
        return process.isAlive();
    }

    /** Waits until it has ended. */
    int await() {
        Process current;
        synchronized (this) {
            stopped = true;
            current = process;
        }
        return current.onExit().join().exitValue();
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    @Override
    public String toString() {
        return name;
    }
}
