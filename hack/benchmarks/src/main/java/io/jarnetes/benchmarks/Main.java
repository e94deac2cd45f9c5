package io.jarnetes.benchmarks;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.benchmarks.apiserver.ApiserverBench;
import io.jarnetes.benchmarks.apiserver.BackupBench;
import io.jarnetes.benchmarks.apiserver.FirstCreations;
import io.jarnetes.benchmarks.controlplane.ChallengesBench;
import io.jarnetes.benchmarks.controlplane.ChurnBench;
import io.jarnetes.benchmarks.controlplane.CommandsBench;
import io.jarnetes.benchmarks.controlplane.DefinitionsBench;
import io.jarnetes.benchmarks.controlplane.GrowthBench;
import io.jarnetes.benchmarks.controlplane.IdleBench;
import io.jarnetes.benchmarks.controlplane.LargeBench;
import io.jarnetes.benchmarks.controlplane.MemberLossBench;
import io.jarnetes.benchmarks.controlplane.OperatorsBench;
import io.jarnetes.benchmarks.controlplane.OrphansBench;
import io.jarnetes.benchmarks.controlplane.PodsBench;
import io.jarnetes.benchmarks.controlplane.SchedulerBench;
import io.jarnetes.benchmarks.controlplane.StartupBench;
import io.jarnetes.benchmarks.controlplane.StreamsBench;
import io.jarnetes.benchmarks.measure.Checkout;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Options;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Origin;
import io.jarnetes.benchmarks.report.Report;
import io.jarnetes.benchmarks.report.Section;
import io.jarnetes.benchmarks.report.Target;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * {@code list ARGS} checks the arguments of hack/bench and prints their areas, so that the script
 * can get what those need. {@code run ARGS} measures them.
 */
final class Main {
    private static final int LOOPS = 2;
    private static final Duration END_LIMIT = Duration.ofSeconds(10);

    private Main() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        Options options;
        try {
            options = new Options(List.of(args).subList(1, args.length));
        } catch (IllegalArgumentException e) {
            System.err.println("hack/bench: " + e.getMessage());
            System.exit(1);
            return;
        }
        if (args[0].equals("list")) {
            System.out.println(String.join(" ", options.areas()));
        } else {
            System.exit(run(options));
        }
    }

    private static int run(Options options) throws IOException, InterruptedException {
        Programs programs = Programs.of(options);
        Report report = report(options, programs);
        Path work = Files.createTempDirectory("jarnetes-bench");
        // This also runs after Ctrl-C, so that no server and no db is left behind.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(work)));
        EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(
                        LOOPS, new DefaultThreadFactory("load", true), NettyTransport.ioHandlers());
        for (String area : options.areas()) {
            Run run =
                    new Run(
                            options,
                            programs,
                            report,
                            Files.createDirectory(work.resolve(area)),
                            loops);
            if (!options.has("--prepare")) {
                supervise(area, run);
            } else if (area.equals("definitions")) {
                new DefinitionsBench(run).prepare();
            } else if (area.equals("backup")) {
                new BackupBench(run).prepare();
            } else if (area.equals("storage")) {
                new LargeDb(run).prepare();
            }
        }
        if (options.headline() && !options.has("--prepare")) {
            report.recordHeadline();
        }
        Progress.say("done");
        return report.finish(options.has("--check"));
    }

    /** Measures an area in such a way that neither a failure nor a hang stops the others. */
    private static void supervise(String area, Run run) throws IOException, InterruptedException {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Thread.setDefaultUncaughtExceptionHandler(
                (_, failure) -> ended.completeExceptionally(failure));
        Thread thread =
                Thread.ofPlatform()
                        .daemon()
                        .name(area)
                        .start(() -> {
                            try {
                                measure(area, run);
                                ended.complete(true);
                            } catch (IOException | InterruptedException e) {
                                ended.completeExceptionally(e);
                            }
                        });
        int planned = area.equals("churn") ? ChurnBench.minutes(run.options()) : 0;
        try {
            ended.get(planned + run.size(120, 8, 8), TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            Progress.fail(area, e);
            thread.interrupt();
            Processes.killDescendants();
            thread.join(END_LIMIT);
        }
        // Sections that the area never reached must not keep the figures of an earlier run.
        for (Section section : run.options().sections()) {
            if (section.area().equals(area)) {
                run.report().record(section, "", new Figures(""), true);
            }
        }
        cleanUp(run.work());
    }

    private static void measure(String area, Run run) throws IOException, InterruptedException {
        switch (area) {
            case "startup" -> StartupBench.run(run);
            case "deployment" -> StartupBench.firstDeployment(run);
            case "challenges" -> new ChallengesBench(run).run();
            case "idle" -> IdleBench.run(run);
            case "member-loss" -> MemberLossBench.run(run);
            case "scheduler" -> new SchedulerBench(run).run();
            case "pods" -> PodsBench.run(run);
            case "orphans" -> OrphansBench.run(run);
            case "growth" -> new GrowthBench(run).run();
            case "churn" -> new ChurnBench(run).run();
            case "large" -> new LargeBench(run).run();
            case "definitions" -> new DefinitionsBench(run).run();
            case "backup" -> new BackupBench(run).run();
            case "streams" -> StreamsBench.run(run);
            case "testing" -> new JavaTestsBench(run).run();
            case "operators" -> new OperatorsBench(run).run();
            case "etcdctl" -> EtcdctlBench.run(run);
            case "commands" -> CommandsBench.run(run);
            case "launchers" -> LaunchersBench.run(run);
            case "apiserver" -> new ApiserverBench(run).run();
            case "first-seconds" -> {
                FirstCreations.run(run);
                FirstPuts.run(run);
            }
            case "cluster" -> new ClusterBench(run).run();
            case "go-client" -> new GoClientBench(run).run();
            case "network" -> new NetworkBench(run).run();
            case "storage" -> new StorageBench(run).run();
            default -> throw new IllegalArgumentException("unknown area " + area);
        }
    }

    private static void cleanUp(Path work) {
        Processes.killDescendants();
        Folders.delete(work);
    }

    private static Report report(Options options, Programs programs)
            throws IOException, InterruptedException {
        Path module = programs.top().resolve("hack/benchmarks");
        String named = System.getenv().getOrDefault("RESULTS", "");
        boolean trial =
                options.has("--smoke") || options.has("--objects") || options.has("--against");
        String limits = options.has("--against") ? "against.tsv" : "targets.tsv";
        Path file = !named.isEmpty() ? Path.of(named) : trial ? null : module.resolve("RESULTS.md");
        return new Report(
                Target.parse(Files.readString(module.resolve(limits))),
                file,
                origin(options, programs),
                System.out);
    }

    private static Origin origin(Options options, Programs programs)
            throws IOException, InterruptedException {
        String size =
                options.size(
                        "",
                        " This was a run with `--short`: it has fewer and shorter rounds"
                                + " than a full one, and some smaller loads, so its figures"
                                + " vary more.",
                        " This was a run with `--smoke`, whose figures mean nothing.");
        String commit = Checkout.describe(programs.top(), programs.jar());
        return new Origin(
                Proc.machine(),
                "on %s, at %s.%s".formatted(LocalDate.now(ZoneOffset.UTC), commit, size));
    }
}
