package io.jarnetes.cluster.components;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One run of a program, on a thread of its own, with its output in a log file. */
public final class Component {

    private final CommandLines.Line line;
    private final Logs logs;
    private final Consumer<String> warnings;
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();
    private volatile Failure failure = new Failure(Failure.Kind.OTHER, "it gave no reason");
    private volatile Supplier<String> loggedError = () -> "";

    private Component(CommandLines.Line line, Path logs, Consumer<String> warnings) {
        this.warnings = warnings;
        this.line = line;
        this.logs = new Logs(logs);
    }

    /** Starts a program, which logs to {@code <component>.log} in {@code logs}. */
    public static Component start(
            CommandLines.Line line, Program program, Path logs, ServerTime time) {
        return start(line, program, logs, time, _ -> {});
    }

    /** Also passes on the program's warnings about its flags. */
    public static Component start(
            CommandLines.Line line,
            Program program,
            Path logs,
            ServerTime time,
            Consumer<String> warnings) {
        Component component = new Component(line, logs, warnings);
        Thread.ofPlatform()
                .name(line.component())
                .daemon()
                .start(() -> component.run(program, time));
        return component;
    }

    private void run(Program program, ServerTime time) {
        try {
            ended.complete(runWithLog(program, time));
        } catch (Throwable e) {
            // However a component ends, the control plane must learn of it.
            try {
                failure = Failure.of(e);
            } finally {
                ended.completeExceptionally(e);
            }
        }
    }

    private int runWithLog(Program program, ServerTime time) throws Exception {
        LastErrorStream words = openLog();
        loggedError = words::lastError;
        try (PrintStream out = new PrintStream(words, true, StandardCharsets.UTF_8)) {
            try {
                AtomicReference<Failure> reported = new AtomicReference<>();
                int status =
                        program.run(
                                new Invocation(
                                        line.args(),
                                        line.env(),
                                        out,
                                        out,
                                        stop,
                                        time,
                                        warnings,
                                        reported::set));
                if (reported.get() instanceof Failure known) {
                    failure = known;
                } else if (!words.text().isEmpty()) {
                    failure = failure.worded(words.text());
                }
                return status;
            } catch (Exception | Error e) {
                e.printStackTrace(out);
                throw e;
            }
        }
    }

    private LastErrorStream openLog() {
        try {
            return new LastErrorStream(logs.open(name()));
        } catch (IOException e) {
            throw UserException.because("a log can't be written", e);
        }
    }

    public String name() {
        return line.component();
    }

    /** Completes with the exit status, or with the exception that the program threw. */
    public CompletableFuture<Integer> ended() {
        return ended;
    }

    /** Empty if this run has logged no error. */
    String lastLoggedError() {
        return loggedError.get();
    }

    /** Why it ended: what it threw or reported, or else the error in its log. */
    Failure failure() {
        return failure;
    }

    /** Says that it ended, why, and where its log is. */
    public String exitMessage() {
        String status =
                ended.isCompletedExceptionally() ? "" : " (exit status " + ended.getNow(0) + ")";
        return "%s ended%s: %s; its log is %s"
                .formatted(name(), status, failure.text(), logs.file(name()));
    }

    /** Asks the component to stop. */
    public void stop() {
        stop.complete(null);
    }
}
