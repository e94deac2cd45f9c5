package io.jarnetes.base;

import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.text.flags.FlagException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link Program} was called.
 *
 * @param args the words after the program's name
 * @param env the environment variables
 * @param out standard output
 * @param err standard error
 * @param stop completes when the program is to stop in order (SIGTERM, SIGINT, or its owner)
 * @param time shared by all programs of a control plane in one process
 * @param warnings shows a sentence to a user who doesn't see the program's log
 * @param failures learns why the program ends, unless it throws or was asked to stop
 */
public record Invocation(
        List<String> args,
        Map<String, String> env,
        PrintStream out,
        PrintStream err,
        CompletableFuture<Void> stop,
        ServerTime time,
        Consumer<String> warnings,
        Consumer<Failure> failures) {

    public Invocation {
        args = List.copyOf(args);
        env = Map.copyOf(env);
    }

    /** For a program that goes by the machine's time. */
    public Invocation(
            List<String> args,
            Map<String, String> env,
            PrintStream out,
            PrintStream err,
            CompletableFuture<Void> stop) {
        this(args, env, out, err, stop, new ServerTime());
    }

    /** For a program whose user sees its log. */
    public Invocation(
            List<String> args,
            Map<String, String> env,
            PrintStream out,
            PrintStream err,
            CompletableFuture<Void> stop,
            ServerTime time) {
        this(args, env, out, err, stop, time, _ -> {}, _ -> {});
    }

    /** Prints and reports a command line that can't be parsed. */
    public void refuse(String prefix, FlagException error) {
        err.println(prefix + error.getMessage());
        failures.accept(Failure.of(error).worded(prefix + error.getMessage()));
    }

    /** Logs and reports the failed start of a kube program, and returns its exit status. */
    public int commandFailed(Log log, Throwable error, @Nullable String why) {
        log.error("command failed", "err", why);
        failures.accept(Failure.of(error).worded(KlogLog.entry("command failed", "err", why)));
        return 1;
    }

    /** Warns of the program's flags, both in its log and in the output of {@code up}. */
    public void warn(Log log, List<String> sentences) {
        for (String sentence : sentences) {
            log.warn(sentence);
            warnings.accept(sentence);
        }
    }
}
