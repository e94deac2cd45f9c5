package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServiceManager;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * {@code etcd gateway start} and {@code etcd grpc-proxy start}. Exit status 0 after an orderly
 * stop, 1 after a failure.
 */
public final class ProxyProgram implements Program {
    private static final Map<String, Supplier<Command>> COMMANDS =
            Map.of("gateway", GatewayCommand::new, "grpc-proxy", GrpcProxyCommand::new);

    /** One of the two commands. */
    interface Command {
        Flags flags();

        /** Runs until the invocation is stopped; returns the exit status. */
        int run(Invocation invocation, Log log) throws Exception;
    }

    /** Whether these arguments of {@code etcd} are meant for this program. */
    public static boolean isCalled(List<String> args) {
        return !args.isEmpty() && COMMANDS.containsKey(args.getFirst());
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        String word = invocation.args().getFirst();
        List<String> rest = new ArrayList<>(invocation.args().subList(1, invocation.args().size()));
        Command command = COMMANDS.getOrDefault(word, GatewayCommand::new).get();
        boolean help = rest.isEmpty() || rest.contains("--help") || rest.contains("-h");
        if (help) {
            invocation.out().print(usage(word, command));
            return 0;
        }
        String subcommand = rest.remove(Math.max(0, command.flags().firstPositional(rest)));
        if (!subcommand.equals("start")) {
            invocation
                    .err()
                    .println(
                            "Error: unknown command \""
                                    + subcommand
                                    + "\" for \"etcd "
                                    + word
                                    + "\"");
            return 1;
        }
        Log log = new ZapLog(invocation.err(), Log.Level.INFO, "etcdmain/" + word + ".go:1");
        try {
            command.flags().parse(rest);
            return command.run(invocation, log);
        } catch (FlagException e) {
            invocation.err().println("Error: " + e.getMessage());
            invocation.err().println("Usage: etcd " + word + " start [flags]; --help lists them.");
            return 1;
        } catch (TlsException | BootException | IllegalArgumentException | IOException e) {
            invocation.err().println(e.getMessage());
            return 1;
        }
    }

    private static String usage(String word, Command command) {
        return "Usage:\n  etcd "
                + word
                + " start [flags]\n\nFlags:\n"
                + FlagUsage.of(command.flags());
    }

    static void ready(Invocation invocation, Log log) {
        try {
            ServiceManager.ready(invocation.env());
        } catch (IOException e) {
            log.error("failed to notify systemd for readiness", "error", e.getMessage());
        }
    }
}
