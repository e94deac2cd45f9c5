package io.jarnetes.cluster.components;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import io.jarnetes.launcher.text.UserException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Runs etcdctl or etcdutl in this process. Of their output, the user gets warnings and the error.
 */
public final class Subprogram {

    private static final String ERROR = "Error: ";

    private Subprogram() {}

    /**
     * @throws UserException if it fails
     */
    public static void run(
            ToIntFunction<Invocation> program, Invocation caller, List<String> args) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Map<String, String> env = Map.of(UpVariables.DEFAULTS, "true");
        List<Failure> failures = new ArrayList<>();
        Invocation own =
                new Invocation(
                        args, env, out, out, caller.stop(), caller.time(), _ -> {}, failures::add);
        int status = program.applyAsInt(own);
        List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();
        lines.stream().filter(line -> line.startsWith("Warning: ")).forEach(caller.err()::println);
        if (!failures.isEmpty()) {
            throw new UserException(failures.getFirst());
        }
        if (status != 0 || caller.stop().isDone()) {
            Optional<String> error =
                    lines.stream().filter(line -> line.startsWith(ERROR)).findFirst();
            throw new UserException(
                    error.map(line -> line.substring(ERROR.length())).orElse("interrupted"));
        }
    }
}
