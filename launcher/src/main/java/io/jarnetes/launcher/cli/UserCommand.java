package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.etcd.ctl.etcdctl.session.ChildExit;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import sun.misc.Signal;

/** Runs the command after {@code --} on this process's own input, output and terminal. */
public final class UserCommand {
    /** As in a shell. */
    private static final int NOT_FOUND = 127;

    private UserCommand() {}

    /** Waits for the command, and returns its status. It gets our signals from now on. */
    public static int run(List<String> words, Path kubeconfig, Invocation invocation)
            throws InterruptedException {
        ProcessBuilder builder = Platform.current().process(words).inheritIO();
        Map<String, String> env = builder.environment();
        ChildExit.restore(env);
        env.put("KUBECONFIG", kubeconfig.toString());
        // kubectl would keep a folder for each of our ports, with what the backup's CRDs are
        // called.
        env.putIfAbsent("KUBECACHEDIR", kubeconfig.resolveSibling("cache").toString());
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            String why = Sentence.of(e.getCause() == null ? e : e.getCause());
            invocation.err().printf("open: %s can't be run: %s%n", words.getFirst(), why);
            return NOT_FOUND;
        }
        for (String name : List.of("TERM", "INT", "HUP")) {
            try {
                Signal.handle(new Signal(name), signal -> forward(signal, process));
            } catch (IllegalArgumentException e) {
                // Windows has no SIGHUP.
            }
        }
        // A signal from before the handlers were replaced.
        var _ = invocation.stop().thenRun(process::destroy);
        return process.waitFor();
    }

    private static void forward(Signal signal, Process process) {
        // A terminal sends Ctrl-C to the command itself, and many programs give up at a second one.
        boolean typed =
                signal.getName().equals("INT")
                        && System.console() != null
                        && System.console().isTerminal();
        if (!typed && process.isAlive()) {
            Platform.current().signal(process.toHandle(), signal.getNumber());
        }
    }
}
