package io.jarnetes.base;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * How a {@link Program} was called.
 *
 * @param args the words after the program's name
 * @param env the environment variables
 * @param out standard output
 * @param err standard error
 * @param stop completes when the program is to stop in order (SIGTERM, SIGINT, or its owner)
 * @param time shared by all programs of a control plane in one process
 */
public record Invocation(
        List<String> args,
        Map<String, String> env,
        PrintStream out,
        PrintStream err,
        CompletableFuture<Void> stop,
        ServerTime time) {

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
}
