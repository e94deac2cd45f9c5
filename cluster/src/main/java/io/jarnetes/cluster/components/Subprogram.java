package io.jarnetes.cluster.components;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;

/** Runs etcdctl or etcdutl in this process. The user gets only their warnings and the error. */
public final class Subprogram {

    private Subprogram() {}

    /**
     * @throws UserException if it fails
     */
    public static void run(
            ToIntFunction<Invocation> program, Invocation caller, List<String> args) {
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream());
        CompletableFuture<Failure> failure = new CompletableFuture<>();
        Invocation own =
                new Invocation(
                        args,
                        Map.of(UpVariables.DEFAULTS, "true"),
                        silent,
                        silent,
                        caller.stop(),
                        caller.time(),
                        warning -> caller.err().println("Warning: " + warning),
                        failure::complete);
        int status = program.applyAsInt(own);
        Failure interrupted = new Failure(Failure.Kind.OTHER, "interrupted");
        if (caller.stop().isDone()) {
            throw new UserException(interrupted);
        }
        if (status != 0) {
            throw new UserException(failure.getNow(interrupted));
        }
    }
}
