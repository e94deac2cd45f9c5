package io.jarnetes.launcher;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Runs commands in this process and collects their output. */
public final class Commands {

    private Commands() {}

    /** The exit status and output of a command. */
    public record Result(int status, String output) {}

    public static Result run(Program program, String... words) throws Exception {
        return run(program, Map.of(), words);
    }

    public static Result run(Program program, Map<String, String> env, String... words)
            throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        int status =
                program.run(
                        new Invocation(List.of(words), env, out, out, new CompletableFuture<>()));
        return new Result(status, text.toString(StandardCharsets.UTF_8));
    }
}
