package io.jarnetes.cluster.up;

import io.jarnetes.base.ServiceManager;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.ComponentRules;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Staging;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.staticpods.ManifestRules;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.cluster.workers.WorkerRules;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Checks the options and prepares the data directory for a {@link RunningCluster}. */
public final class ClusterSetup {

    private ClusterSetup() {}

    /** Starts everything, but returns early, without being ready, once {@code stop} completes. */
    public static RunningCluster start(
            StartPlan plan, Progress progress, CompletableFuture<Void> stop) {
        Policy policy = plan.tools().policy();
        UpProcess.stopIfLeftBehind(plan.options().dataDir(), progress::notice);
        DataDirectory directory = DataDirectory.open(plan.options().dataDir(), policy);
        DockerWorkers workers = new DockerWorkers(directory.path());
        EndRecord end = new EndRecord(directory.path());
        if (!Detached.isThisProcess()) {
            end.beginInForeground();
        }
        try {
            RunningCluster cluster = prepare(directory, plan, workers, progress, stop);
            cluster.start();
            return cluster;
        } catch (RuntimeException | Error e) {
            if (!stop.isDone()) {
                end.failed(Sentence.of(e));
            }
            workers.discard(progress);
            if (!policy.isManaged()) {
                discard(directory, e);
            }
            directory.close();
            throw e;
        }
    }

    /** Fills a data directory with everything that the components need, without starting them. */
    static RunningCluster prepare(
            DataDirectory directory,
            StartPlan plan,
            DockerWorkers workers,
            Progress progress,
            CompletableFuture<Void> stop) {
        Path dir = directory.path();
        check(directory, plan);
        Staging.cleanUp(dir);
        UpOptions options =
                plan.options()
                        .withWorkers(workers.prepare(plan.options().workers(), progress, stop));
        InitialData from = plan.from();
        if (from != null) {
            directory.adopt(from.identity(), options.nodes());
        }
        List<String> flags =
                StartFlags.of(options, plan.missingImages(), plan.tools().extensions());
        Optional<String> difference = StartFlags.difference(Remembered.read(dir), options, flags);
        directory.startsWith(
                flags, isFromAShell(plan) ? StartFlags.toRepeat(options, flags) : List.of());
        CommandLines lines = place(directory, options, plan);
        workers.takeVolumes();
        Policy policy = plan.tools().policy();
        Progress shown = policy.explains() ? progress : new QuietStart(dir, progress);
        RunningCluster cluster =
                new RunningCluster(directory, lines, options, workers, plan, shown, stop);
        difference.ifPresent(shown::notice);
        if (difference.isPresent() || from != null || !new Swap(dir).replaced().isEmpty()) {
            cluster.expectSpareNodes();
        }
        if (from != null) {
            try (from) {
                from.fill(dir).ifPresent(progress::notice);
            }
            progress.notice(
                    "copied the saved cluster; certificates and tokens that it has issued aren't valid here");
        }
        cluster.completeFiles();
        return cluster;
    }

    /** Containers, systemd and programs own their clusters, and a stop deletes a temporary one. */
    private static boolean isFromAShell(StartPlan plan) {
        long pid = ProcessHandle.current().pid();
        return plan.notReady() != null
                && pid != 1
                && !String.valueOf(pid).equals(System.getenv("SYSTEMD_EXEC_PID"))
                && !plan.inLab()
                && System.getenv(ServiceManager.SOCKET_VARIABLE) == null;
    }

    private static void check(DataDirectory directory, StartPlan plan) {
        UpOptions options = plan.options();
        ComponentRules.check(options, plan.missingImages());
        WorkerRules.check(options, Remembered.read(directory.path()), plan.workers());
        directory.check(options);
        if (plan.staticPods() || Manifests.of(directory.path()).isPresent()) {
            ManifestRules.check(options);
        } else {
            new Manifests(directory.path()).requireUnused();
        }
    }

    private static CommandLines place(DataDirectory directory, UpOptions options, StartPlan plan) {
        Ports ports = Ports.choose(options, directory.slots());
        directory.remember(options, ports, Platform.current().hostName());
        if (plan.staticPods()
                || plan.tools().extensions().stream().anyMatch(Extension::needsStaticPods)) {
            Manifests.enable(directory.path(), plan.inLab());
        }
        return new CommandLines(
                options, plan.missingImages(), ports, directory.path(), directory.identity());
    }

    private static void discard(DataDirectory directory, Throwable why) {
        try {
            directory.discard();
        } catch (UserException e) {
            why.addSuppressed(e);
        }
    }

    /** Drops the notices of a start, because they would tell what is broken. */
    private record QuietStart(Path dir, Progress shown) implements Progress {

        @Override
        public void up(String what, String detail) {
            shown.up(what, detail);
        }

        @Override
        public void notice(String sentence) {
            if (Files.exists(DataDirectory.envFile(dir))) {
                shown.notice(sentence);
            }
        }
    }
}
