package io.jarnetes.testhost;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.RunningCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The program that started {@code up --temporary}, connected to its standard input. It sends
 * commands, one on each line, and the control plane ends when that program ends, for whatever
 * reason. Each command is answered with one line on standard output, {@code ok COMMAND} or {@code
 * error COMMAND: REASON}. If it has a result, those lines come first, each after {@code "| "}.
 *
 * <ul>
 *   <li>{@code save NAME} and {@code reset NAME} save and restore all objects.
 *   <li>{@code advance PT5M} moves the cluster's clock forward by an ISO 8601 duration.
 *   <li>{@code token NAMESPACE/NAME} returns a ServiceAccount's token.
 *   <li>{@code redirect NAMESPACE/NAME PORT} sends a Service's webhooks to a port, and returns the
 *       certificate's folder within the data directory. {@code end-redirect NAMESPACE/NAME} undoes
 *       that.
 *   <li>{@code restart-apiserver}, {@code stop-node NAME}, {@code start-node NAME} and {@code
 *       compact} cause faults.
 *   <li>{@code kubeconfig} puts an RSA key into {@code pki/admin.kubeconfig}, for older Java
 *       clients.
 *   <li>{@code record} starts to note denied requests and skipped webhooks. It also prints up to
 *       100 {@code Warning:} lines about missing or simulated features, as they occur.
 *   <li>{@code notes 2026-01-31T12:00:00Z} returns the first revision that was written since then,
 *       and a line for each note.
 *   <li>{@code decode FILE} reads a YAML or JSON file in the data directory as kubectl does, and
 *       returns a line of JSON for each document.
 *   <li>{@code keep} lets the control plane go on after standard input is closed.
 * </ul>
 */
public final class Owner implements AutoCloseable {

    private final BufferedReader commands;
    private final PrintStream out;
    private final CompletableFuture<Void> stop;
    private final CompletableFuture<TestControls> tests = new CompletableFuture<>();
    private boolean kept;

    /**
     * @param stop is completed when the owner is gone
     */
    public Owner(InputStream in, PrintStream out, CompletableFuture<Void> stop) {
        this.commands = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        this.out = out;
        this.stop = stop;
    }

    /** Starts and returns the thread that notices the owner's end. */
    public Thread watch() {
        return Thread.ofPlatform().daemon().name("owner").start(this::run);
    }

    /** Starts to carry out the owner's commands. */
    public void serve(RunningCluster ready) {
        tests.complete(new TestControls(ready));
    }

    @Override
    public void close() {
        if (tests.isDone()) {
            tests.join().close();
        }
    }

    private void run() {
        try {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                out.println(answer(line.strip()));
                out.flush();
            }
        } catch (IOException e) {
            // If the pipe can't be read, the owner is gone.
        }
        if (!kept) {
            stop.complete(null);
        }
    }

    private static Duration duration(String text) {
        try {
            Duration duration = Duration.parse(text);
            if (duration.isPositive()) {
                return duration;
            }
        } catch (DateTimeParseException e) {
            // The message below also covers this mistake.
        }
        throw new UserException("needs a positive duration, such as PT5M");
    }

    private String answer(String line) {
        String[] words = line.split(" +", 2);
        try {
            run(words[0], words.length > 1 ? words[1] : "").stream()
                    .flatMap(String::lines)
                    .forEach(text -> out.println("| " + text));
            return "ok " + line;
        } catch (RuntimeException | Error e) {
            // Without an answer, the owner would wait for minutes and never learn the cause.
            return "error " + line + ": " + Sentence.of(e);
        }
    }

    /** Returns the lines of the command's result. */
    private List<String> run(String command, String argument) {
        switch (command) {
            case "save" -> tests.join().save(argument);
            case "reset" -> tests.join().reset(argument);
            case "advance" -> {
                Duration by = duration(argument);
                tests.join().advance(by);
            }
            case "token" -> {
                return List.of(tests.join().standIns().token(argument));
            }
            case "redirect" -> {
                return List.of(tests.join().standIns().redirect(argument));
            }
            case "end-redirect" -> tests.join().standIns().endRedirect(argument);
            case "restart-apiserver" -> tests.join().faults().restartApiServer();
            case "stop-node" -> tests.join().faults().stopNode(argument);
            case "start-node" -> tests.join().faults().startNode(argument);
            case "compact" -> tests.join().faults().compact();
            case "kubeconfig" -> tests.join().kubeconfig();
            case "record" -> NoteCommands.record(tests.join().tap(), out);
            case "notes" -> {
                return NoteCommands.notes(tests.join().tap(), argument);
            }
            case "decode" -> {
                return tests.join().decode(argument);
            }
            case "keep" -> kept = true;
            default ->
                    throw new UserException(
                            "unknown command; the commands are save NAME, reset NAME, advance"
                                    + " DURATION, token NAMESPACE/NAME,"
                                    + " redirect NAMESPACE/NAME PORT, end-redirect NAMESPACE/NAME,"
                                    + " restart-apiserver, stop-node NAME, start-node NAME,"
                                    + " compact, record, notes TIME, kubeconfig, decode FILE and keep");
        }
        return List.of();
    }
}
