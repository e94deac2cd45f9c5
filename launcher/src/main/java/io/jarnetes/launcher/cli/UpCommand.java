package io.jarnetes.launcher.cli;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.ServiceManager;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.ChallengeOptions;
import io.jarnetes.cluster.directory.CreatedFiles;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.LabContainer;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.members.OneCluster;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.up.ClusterSetup;
import io.jarnetes.cluster.up.Detached;
import io.jarnetes.cluster.up.EndRecord;
import io.jarnetes.cluster.up.PrintedCommands;
import io.jarnetes.cluster.up.ReadyText;
import io.jarnetes.cluster.up.RepairWait;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.cluster.up.Stall;
import io.jarnetes.cluster.up.StartLog;
import io.jarnetes.cluster.up.StartOutcome;
import io.jarnetes.cluster.up.StartPlan;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.cluster.workers.WorkerRules;
import io.jarnetes.inspect.backup.Backup;
import io.jarnetes.inspect.snapshot.SavedCluster;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Platform;
import io.jarnetes.testhost.Owner;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
    private final Flag<Boolean> staticPods =
            flags.bool(
                    "static-pods",
                    false,
                    "Show the components as Pods in kube-system, and configure them by the files in manifests/, as with kubeadm. The data directory remembers this.");
    private final ConsoleFlags consoleFlags = new ConsoleFlags(flags);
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
        try {
            return run(dir, invocation);
        } catch (IOException | RuntimeException e) {
            StartOutcome.report(dir, StartOutcome.State.FAILING, Failure.of(e).kind());
            throw e;
        }
    }

    private int run(Path dir, Invocation invocation) throws IOException {
        Remembered remembered = Remembered.read(dir);
        checkStaticPods(dir);
        Policy policy = ChallengePolicy.orUsual(dir);
        boolean inLab = LabContainer.isIndicatedBy(invocation.env());
        UpConsole console =
                consoleFlags.console(
                        temporary.get(), optionFlags.ephemeral(), inLab, invocation.env());
        if (printCommands.get()) {
            // For a running control plane, prints the commands that match how it was started.
            boolean runs = DirectoryLock.isHeld(dir);
            UpOptions options =
                    optionFlags.options(
                            dir, runs ? remembered.lastStart() : usual(remembered, dir), runs);
            List<String> images =
                    optionFlags.missingImages(runs ? remembered.missingImages() : List.of());
            PrintedCommands printed =
                    PrintedCommands.of(
                            options,
                            images,
                            policy,
                            inLab,
                            remembered,
                            CommandName.of(invocation.env()));
            printed.commands().forEach(invocation.out()::println);
            invocation.out().flush();
            printed.notes().forEach(invocation.err()::println);
            return 0;
        }
        UpOptions options = optionFlags.options(dir, usual(remembered, dir), false);
        // This comes before --detach, which may stop an earlier process.
        if (!from.get().isEmpty() && !inLab && OneCluster.hasData(dir)) {
            throw new UserException(
                    "--from starts a new cluster, and %s holds one already; choose another --data-dir, leave the flag out, or replace its data with `jarnetes snapshot restore FILE`"
                            .formatted(dir));
        }
        if (Detached.isThisProcess()) {
            Platform.current().leaveTerminal();
        } else if (detach.get()) {
            int status =
                    new Detached(dir, policy, invocation)
                            .start(
                                    from.changed() && Backup.isStream(Path.of(from.get()))
                                            ? () -> Backup.stream(Path.of(from.get()))
                                            : null);
            if (status == 0) {
                printNextSteps(options, true, invocation);
            }
            return status;
        }
        if (ChallengeFiles.isChallenge(dir)) {
            options = ChallengeOptions.prepare(options, flags.all());
        }
        if (temporary.get() && remembered.exists()) {
            throw new UserException(
                    "--temporary removes the data directory at the end, and %s holds a control plane already; name a new one with --data-dir"
                            .formatted(dir));
        }
        try (SavedCluster saved = saved(dir, remembered, inLab, invocation)) {
            if (saved != null) {
                options = optionFlags.options(dir, saved.over(usual(remembered, dir)), false);
            }
            return temporary.get()
                    ? upTemporary(options, inLab, saved, console, invocation)
                    : up(options, inLab, saved, console, invocation, null);
        }
    }

    private void checkStaticPods(Path dir) {
        if (!staticPods.changed() || staticPods.get() == Manifests.of(dir).isPresent()) {
            return;
        }
        if (!staticPods.get()) {
            throw new UserException(
                    "--static-pods can't be switched off, because the manifests may name other data and keys; copy the cluster with `jarnetes snapshot save` and `jarnetes up --from`");
        }
        if (printCommands.get()) {
            throw new UserException(
                    "--print-commands: only a start writes the manifests; run `jarnetes up --static-pods` once, then print the commands");
        }
    }

    /** Null unless a new cluster is to begin as a saved one. */
    private @Nullable SavedCluster saved(
            Path dir, Remembered remembered, boolean inLab, Invocation invocation) {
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
        if (!OneCluster.hasData(dir)) {
            return SavedCluster.open(Path.of(from.get()), invocation);
        }
        // A container's command is the same at every start.
        invocation
                .out()
                .println(
                        "--from is only for a new cluster, so this one goes on as it was; `docker compose down --volumes` starts it over");
        return null;
    }

    private int upTemporary(
            UpOptions options,
            boolean inLab,
            @Nullable SavedCluster saved,
            @Nullable UpConsole console,
            Invocation invocation) {
        CreatedFiles created = new CreatedFiles(options.dataDir());
        Owner owner = new Owner(System.in, invocation.out(), invocation.stop());
        owner.watch();
        int status = up(options.withTemporaryData(), inLab, saved, console, invocation, owner);
        created.delete(options);
        return status;
    }

    /**
     * @param owner the owner of a temporary control plane; null for any other
     */
    private int up(
            UpOptions options,
            boolean inLab,
            @Nullable SavedCluster saved,
            @Nullable UpConsole console,
            Invocation invocation,
            @Nullable Owner owner) {
        PrintStream out = invocation.out();
        Platform.current().listenForStop(options.dataDir(), () -> invocation.stop().complete(null));
        Path dir = options.dataDir();
        StartPlan.Tools tools = UpTools.of(dir, console);
        RepairWait repair = new RepairWait(dir, tools.diagnoser(), inLab, invocation);
        Consumer<Stall> notReady =
                causes -> repair.begin(causes.text(), notReadyText(dir, causes, inLab, invocation));
        StartPlan plan =
                new StartPlan(
                        options,
                        optionFlags.missingImages(List.of()),
                        tools,
                        staticPods.get(),
                        inLab,
                        WorkerRules.advice(dir, tools.policy(), invocation.env()),
                        saved,
                        owner == null ? notReady : null);
        StartLog log = new StartLog(out, System::nanoTime, CommandName.of(invocation.env()));
        try (repair;
                RunningCluster cluster = ClusterSetup.start(plan, log, invocation.stop());
                owner) {
            if (!invocation.stop().isDone()) {
                long started = ManagementFactory.getRuntimeMXBean().getStartTime();
                double seconds = (System.currentTimeMillis() - started) / 1000.0;
                out.printf(Locale.ROOT, "ready in %.2f s%n%n", seconds);
                // A container's paths would be wrong on the host; the lab's guide prints the right
                // ones.
                if (!inLab && !Detached.isThisProcess()) {
                    printNextSteps(options, false, invocation);
                }
                out.flush();
                StartOutcome.report(options.dataDir(), StartOutcome.State.READY);
                notifyServiceManager(invocation);
                if (owner != null) {
                    owner.serve(cluster);
                } else {
                    repair.ready(cluster);
                }
                CompletableFuture.anyOf(invocation.stop(), cluster.failed()).join();
            }
            Optional<String> failure =
                    invocation.stop().isDone()
                            ? repair.failure()
                            : Optional.of(cluster.failed().join());
            if (failure.isPresent()) {
                new EndRecord(dir).failed(failure.get());
                throw new UserException(failure.get());
            }
            out.println("stopping");
        }
        return 0;
    }

    private static String notReadyText(
            Path dir, Stall causes, boolean inLab, Invocation invocation) {
        String console = ReadyText.consoleLine(dir, Terminal.isInteractive(invocation));
        CommandName name = CommandName.of(invocation.env());
        return ReadyText.notReady(dir, causes, console, inLab, ShellSyntax.current(), name);
    }

    private static void printNextSteps(UpOptions options, boolean detached, Invocation invocation) {
        invocation
                .out()
                .print(
                        ReadyText.of(
                                options.dataDir(),
                                ReadyText.consoleLine(
                                        options.dataDir(), Terminal.isInteractive(invocation)),
                                detached,
                                Terminal.highlights(invocation),
                                ShellSyntax.current(),
                                CommandName.of(invocation.env())));
        invocation.out().print(DockerWorkers.readyText(options));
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

    /** The defaults for flags that aren't given; the data directory determines the members. */
    private static UpOptions usual(Remembered remembered, Path dir) {
        UpOptions usual =
                UpOptions.usual(dir)
                        .withMembers(remembered.members())
                        .withNodes(remembered.usualNodes())
                        .withWorkers(remembered.workers());
        return remembered.insecureEtcd() ? usual.withInsecureEtcd() : usual;
    }

    private static void notTogether(Flag<?> one, Flag<Boolean> other) {
        if (one.changed() && !Boolean.FALSE.equals(one.get()) && other.get()) {
            throw new UserException(
                    "--%s can't be used with --%s".formatted(one.name(), other.name()));
        }
    }
}
