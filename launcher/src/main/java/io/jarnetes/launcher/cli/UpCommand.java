package io.jarnetes.launcher.cli;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.snapshot.SavedCluster;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.ServiceManager;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.ChallengeOptions;
import io.jarnetes.cluster.directory.CreatedFiles;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.members.OneCluster;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.ClusterSetup;
import io.jarnetes.cluster.up.Detached;
import io.jarnetes.cluster.up.EnvFile;
import io.jarnetes.cluster.up.PrintedCommands;
import io.jarnetes.cluster.up.ReadyText;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.cluster.up.Stall;
import io.jarnetes.cluster.up.StartLog;
import io.jarnetes.cluster.up.StartPlan;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.cluster.workers.WorkerRules;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.os.Platform;
import io.jarnetes.testhost.Owner;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** {@code jarnetes up}: runs everything in one process. */
public final class UpCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes up [FLAGS]

            Starts etcd, kube-apiserver, kube-controller-manager, kube-scheduler and simulated
            nodes in one process, and stays in the foreground until Ctrl-C, unless it has --detach.
            A component that ends is started again. A broken cluster keeps running, so that you can
            repair it; without a terminal, it exits with 1 unless a repair begins within a minute.
            With --workers, Pods run in real containers.
            """;

    private final Flag<String> dataDir = flags.dataDir("Directory for all data, keys and logs.");
    private final UpFlags optionFlags = new UpFlags(flags);

    private final Flag<Boolean> printCommands =
            flags.bool(
                    "print-commands",
                    false,
                    "Print the command line of every component, to start each in a process of its"
                            + " own, and do nothing else. Flags that upstream lacks are named on"
                            + " standard error.");

    private final Flag<Boolean> temporary =
            flags.bool(
                    "temporary",
                    false,
                    "For programs that need a control plane as long as they run: it ends with its"
                            + " standard input, and deletes the files that it has created. The data"
                            + " directory must be a new one. Nothing is synced to disk.");

    private final Flag<Boolean> detach =
            flags.bool(
                    "detach",
                    false,
                    "Return when everything is ready, and go on in the background until `jarnetes stop`.");

    private final Flag<String> from =
            flags.string(
                    "from",
                    "",
                    "Start a new cluster with the objects, members and nodes in this file of `jarnetes snapshot save`, or in any backup that `jarnetes open` reads. It gets certificates of its own.");

    public UpCommand() {
        super("up", USAGE);
        flags.shorthand('d', detach);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws IOException {
        flagsOnly(words);
        notTogether(detach, temporary);
        notTogether(detach, printCommands);
        notTogether(from, printCommands);
        Path dir = OwnFlags.directory(dataDir);
        EnvFile.requireUsable(dir);
        Host host = host(invocation);
        Remembered found = Remembered.read(dir);
        Remembered remembered = found.finished();
        if (printCommands.get()) {
            return printCommands(dir, found, host, invocation);
        }
        ClusterSpec spec = optionFlags.spec(remembered.usual(), host, false);
        boolean hasData =
                found.unfinished().isEmpty() && !from.get().isEmpty() && OneCluster.hasData(dir);
        // This comes before --detach, which may stop an earlier process.
        if (hasData && host != Host.LAB) {
            throw new UserException(
                    "--from starts a new cluster, and %s holds one already; choose another --data-dir, leave the flag out, or replace its data with `jarnetes snapshot restore FILE`"
                            .formatted(dir));
        }
        if (Detached.isThisProcess()) {
            Platform.current().leaveTerminal();
        } else if (detach.get()) {
            return detach(dir, invocation);
        }
        if (ChallengeFiles.isChallenge(dir)) {
            spec = ChallengeOptions.prepare(spec, flags.all());
        }
        if (temporary.get() && found.exists()) {
            throw new UserException(
                    "--temporary removes the data directory at the end, and %s holds a control plane already; name a new one with --data-dir"
                            .formatted(dir));
        }
        if (hasData) {
            // A container's command is the same at every start.
            invocation
                    .out()
                    .println(
                            "--from is only for a new cluster, so this one goes on as it was; `docker compose down --volumes` starts it over");
        }
        try (SavedCluster saved = hasData ? null : saved(invocation)) {
            if (saved != null) {
                spec = optionFlags.spec(saved.over(remembered.usual()), host, false);
            }
            if (temporary.get()) {
                upTemporary(spec.with(draft -> draft.temporary = true), saved, invocation);
            } else {
                up(spec, saved, invocation, null);
            }
            return 0;
        }
    }

    private Host host(Invocation invocation) {
        if (temporary.get()) {
            return Host.PROGRAM;
        }
        return detach.get() || Detached.isThisProcess()
                ? Host.DETACHED
                : Host.of(invocation.env(), Terminal.isInteractive(invocation));
    }

    /** For a running control plane, prints the commands that match how it was started. */
    private int printCommands(Path dir, Remembered found, Host host, Invocation invocation) {
        boolean runs = DirectoryLock.isHeld(dir);
        Remembered remembered = runs ? found : found.finished();
        ClusterSpec spec =
                runs
                        ? optionFlags.spec(remembered.lastStart(), host, true)
                        : remembered.withKeptArgs(
                                optionFlags.spec(remembered.usual(), host, false));
        if (spec.staticPods() && Manifests.of(dir).isEmpty()) {
            throw new UserException(
                    "--print-commands: only a start writes the manifests; run `jarnetes up --static-pods` once, then print the commands");
        }
        PrintedCommands printed =
                PrintedCommands.of(
                        spec,
                        ChallengePolicy.orUsual(dir),
                        remembered,
                        CommandName.of(invocation.env()));
        printed.commands().forEach(invocation.out()::println);
        invocation.out().flush();
        printed.notes().forEach(invocation.err()::println);
        return 0;
    }

    private int detach(Path dir, Invocation invocation) throws IOException {
        boolean piped = from.changed() && Backup.isStream(Path.of(from.get()));
        int status =
                new Detached(dir, ChallengePolicy.orUsual(dir), invocation)
                        .start(piped ? () -> Backup.stream(Path.of(from.get())) : null);
        if (status == 0) {
            printNextSteps(Remembered.read(dir).lastStart(), invocation);
        }
        return status;
    }

    /** Null unless a new cluster is to begin as a saved one. */
    private @Nullable SavedCluster saved(Invocation invocation) {
        if (!from.changed()) {
            return null;
        }
        if (from.get().isEmpty()) {
            throw new UserException("--from is empty: it must name a file");
        }
        if (temporary.get() && List.of(Backup.STANDARD_INPUT, "/dev/stdin").contains(from.get())) {
            throw new UserException(
                    "--temporary ends when standard input does, so --from must name a file");
        }
        return SavedCluster.open(Path.of(from.get()), invocation);
    }

    private static void upTemporary(
            ClusterSpec spec, @Nullable SavedCluster saved, Invocation invocation) {
        CreatedFiles created = new CreatedFiles(spec.dataDir());
        Owner owner = new Owner(System.in, invocation.out(), invocation.stop());
        owner.watch();
        up(spec, saved, invocation, owner);
        created.delete(spec);
    }

    /**
     * @param owner the owner of a temporary control plane; null for any other
     */
    private static void up(
            ClusterSpec spec,
            @Nullable SavedCluster saved,
            Invocation invocation,
            @Nullable Owner owner) {
        PrintStream out = invocation.out();
        Path dir = spec.dataDir();
        Platform.current().listenForStop(dir, () -> invocation.stop().complete(null));
        WorkerAdvice workers =
                WorkerRules.advice(dir, ChallengePolicy.orUsual(dir), invocation.env());
        StartPlan plan =
                new StartPlan(
                        spec,
                        UpTools.of(spec, new UpConsole(spec, invocation.env()), workers),
                        saved,
                        causes -> printStall(spec, causes, invocation),
                        why -> halt(why, invocation));
        StartLog log = new StartLog(out, System::nanoTime, CommandName.of(invocation.env()));
        try (RunningCluster cluster = ClusterSetup.start(plan, log, invocation.stop());
                owner) {
            if (!invocation.stop().isDone()) {
                long started = ManagementFactory.getRuntimeMXBean().getStartTime();
                double seconds = (System.currentTimeMillis() - started) / 1000.0;
                out.printf(Locale.ROOT, "ready in %.2f s%n%n", seconds);
                // A container's paths would be wrong on the host; the lab's guide prints the right
                // ones.
                if (spec.host() != Host.LAB && spec.host() != Host.DETACHED) {
                    printNextSteps(cluster.spec(), invocation);
                }
                out.flush();
                cluster.announced();
                notifyServiceManager(invocation);
                if (owner != null) {
                    owner.serve(cluster);
                }
                CompletableFuture.anyOf(invocation.stop(), cluster.failed()).join();
            }
            if (!invocation.stop().isDone()) {
                throw new UserException(cluster.failed().join());
            }
            out.println("stopping");
        }
    }

    /** The next {@code up} may follow {@code rm -r} at once, and needs the ports. */
    private static void halt(String why, Invocation invocation) {
        boolean ownsProcess = invocation.err() == System.err;
        if (ownsProcess) {
            invocation.err().println("up: " + why);
            Runtime.getRuntime().halt(1);
        }
    }

    private static void printStall(ClusterSpec spec, Stall causes, Invocation invocation) {
        String console = ReadyText.consoleLine(spec.dataDir(), Terminal.isInteractive(invocation));
        CommandName name = CommandName.of(invocation.env());
        invocation
                .out()
                .print(ReadyText.notReady(spec, causes, console, ShellSyntax.current(), name));
        invocation.out().flush();
    }

    private static void printNextSteps(ClusterSpec spec, Invocation invocation) {
        String console = ReadyText.consoleLine(spec.dataDir(), Terminal.isInteractive(invocation));
        CommandName name = CommandName.of(invocation.env());
        invocation
                .out()
                .print(
                        ReadyText.of(
                                spec,
                                console,
                                Terminal.highlights(invocation),
                                ShellSyntax.current(),
                                name));
        invocation.out().print(DockerWorkers.readyText(spec));
    }

    /**
     * Only the whole control plane reports that it is ready: its components run without the
     * variable.
     */
    private static void notifyServiceManager(Invocation invocation) {
        try {
            ServiceManager.ready(invocation.env());
        } catch (IOException e) {
            invocation.err().println("up: the service manager wasn't notified: " + e.getMessage());
        }
    }

    private static void notTogether(Flag<?> one, Flag<Boolean> other) {
        if (one.changed() && !Boolean.FALSE.equals(one.get()) && other.get()) {
            throw new UserException(
                    "--%s can't be used with --%s".formatted(one.name(), other.name()));
        }
    }
}
