package io.jarnetes.launcher;

import io.jarnetes.backup.InspectException;
import io.jarnetes.base.HeapKeeper;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.log.JavaLogs;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.TextEncoding;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.StopSignal;
import io.jarnetes.launcher.cli.CommandLine;
import io.jarnetes.launcher.cli.Help;
import io.jarnetes.launcher.install.Installation;
import io.jarnetes.launcher.install.TrainingProcess;
import io.jarnetes.os.Platform;
import io.jarnetes.pki.PkiException;
import io.jarnetes.text.pem.TlsException;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import sun.misc.Signal;

/**
 * Calls a program by name: {@code jarnetes etcd --name m1} runs etcd with its own flags. SIGTERM,
 * SIGINT and SIGHUP (a closed terminal) stop the program gracefully.
 */
public final class Launcher {

    /** A shell adds the number of the signal that has ended a program to this. */
    private static final int SIGNALLED = 128;

    private Launcher() {}

    /** Runs the program that the first word names and exits with its status. */
    public static void main(String[] args) {
        exitAfter(Platform.current().arguments(List.of(args)));
    }

    /** The same for words that aren't this process's own arguments. */
    public static void exitAfter(List<String> words) {
        Platform.current().useUnixText();
        CompletableFuture<Void> stop = new CompletableFuture<>();
        // The JVM doesn't handle a signal that was ignored when it started, as with SIGHUP under
        // nohup.
        for (String name : List.of("TERM", "INT", "HUP")) {
            try {
                Signal.handle(new Signal(name), signal -> interrupted(words, stop, signal));
            } catch (IllegalArgumentException e) {
                // Windows has no SIGHUP.
            }
        }
        prepareProcess(words);
        Map<String, String> env = System.getenv();
        if (Boolean.getBoolean(Installation.PROPERTY)) {
            env = Installation.current().named(env);
        }
        int status = run(words, env, stop);
        System.out.flush();
        System.err.flush();
        // Ends the process even if libraries have left non-daemon threads running.
        Runtime.getRuntime().halt(status);
    }

    /** A command that doesn't end by itself, such as one that waits for an answer, is cut short. */
    private static void interrupted(
            List<String> words, CompletableFuture<Void> stop, Signal signal) {
        stop.complete(null);
        CommandLine.of(words)
                .graceAfterSignal()
                .ifPresent(grace -> {
                    new StopSignal().pause(grace);
                    Runtime.getRuntime().halt(SIGNALLED + signal.getNumber());
                });
    }

    static void prepareProcess(List<String> words) {
        // A long pause of one member causes an election. The members of `up` pause together.
        boolean member = CommandLine.of(words).program().equals("etcd");
        HeapKeeper.start(member ? HeapKeeper.SMALL_HEAP_BYTES : Long.MAX_VALUE);
        disableNameCache();
        configureNetty();
        JavaLogs.install();
    }

    /**
     * Turns off the JDK's DNS cache, which keeps addresses for 30 seconds and failures for ten. A
     * container's name resolves only while it runs, and its address can change at a restart.
     */
    private static void disableNameCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /** Switches off what slows Netty down and what nothing here needs. */
    private static void configureNetty() {
        // For the IDs of channels it would look for a hardware address, and complain without one.
        setUnlessGiven("io.netty.machineId", "00:00:00:00:00:00");
        // Its events would start Java's flight recorder.
        setUnlessGiven("io.netty.jfr.enabled", "false");
        // The search for leaks wraps some buffers, which makes every access to a buffer slower.
        setUnlessGiven("io.netty.leakDetection.level", "disabled");
        // Netty tests the JDK's TLS with a sample key store, which hashes its password 10,000
        // times. We keep no secrets in key stores, so one round is enough.
        setUnlessGiven("keystore.pkcs12.keyPbeIterationCount", "1");
    }

    private static void setUnlessGiven(String property, String value) {
        System.setProperty(property, System.getProperty(property, value));
    }

    static int run(List<String> words, Map<String, String> env, CompletableFuture<Void> stop) {
        CommandName command =
                CommandName.of(env, System.getProperty("sun.java.command", ""), words);
        CommandLine line = CommandLine.of(words);
        if (line.program().equals(CommandLine.HELP)) {
            System.out.print(command.in(Help.text()));
            return 0;
        }
        Map<String, String> named = new HashMap<>(CurrentChallenge.withEndpoints(env));
        named.put(CommandName.VARIABLE, command.text());
        String speaker = command.text();
        try {
            // For etcdctl, words are bytes, which it gets from the system itself.
            if (!line.program().equals("etcdctl")) {
                words.forEach(TextEncoding::readable);
            }
            Program program = line.find();
            speaker = line.program();
            boolean installed = Boolean.getBoolean(Installation.PROPERTY);
            boolean inCheckout = System.getProperty(TrainingProcess.LOAD_GENERATORS) != null;
            if ((installed || inCheckout) && line.startsServer()) {
                TrainingProcess.startFor(line.program(), installed);
            }
            return program.run(new Invocation(line.args(), named, System.out, System.err, stop));
        } catch (UserException | InspectException | PkiException | TlsException e) {
            System.err.println(speaker + ": " + command.in(String.valueOf(e.getMessage())));
            return 1;
        } catch (Exception e) {
            System.err.println(speaker + ": " + Sentence.of(e));
            return 1;
        }
    }
}
