package io.jarnetes.launcher.up;

import io.jarnetes.base.Program;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.challenge.running.RunningChallenge;
import io.jarnetes.launcher.cli.UpConsole;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.ComponentRules;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.Ports;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.directory.Staging;
import io.jarnetes.launcher.directory.Swap;
import io.jarnetes.launcher.manifests.Manifests;
import io.jarnetes.launcher.snapshot.SavedCluster;
import io.jarnetes.launcher.staticpods.ManifestRules;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.workers.DockerWorkers;
import io.jarnetes.launcher.workers.WorkerRules;
import io.jarnetes.os.Platform;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the options and prepares the data directory for a {@link RunningCluster}. */
public final class ClusterSetup {

    private ClusterSetup() {}

    /**
     * Starts everything, but returns early, without being ready, once {@code stop} completes.
     *
     * @param staticPods whether to enable static Pods; false doesn't disable them
     * @param programs all programs, by name
     * @param from the data of a new cluster, which is closed when it has been copied; null for none
     * @param notReady receives the causes if an existing cluster can't become ready. The start then
     *     waits for a repair. If it is null, the start fails instead
     */
    public static RunningCluster start(
            UpOptions options,
            boolean staticPods,
            Map<String, Supplier<Program>> programs,
            boolean inLab,
            @Nullable SavedCluster from,
            @Nullable UpConsole console,
            Progress progress,
            @Nullable Consumer<String> notReady,
            CompletableFuture<Void> stop) {
        UpProcess.stopIfLeftBehind(options.dataDir(), progress::notice);
        DataDirectory directory = DataDirectory.open(options.dataDir());
        DockerWorkers workers = new DockerWorkers(directory.path());
        try {
            check(directory, options);
            if (staticPods || Manifests.of(directory.path()).isPresent()) {
                ManifestRules.check(options);
            } else {
                new Manifests(directory.path()).requireUnused();
            }
            Staging.cleanUp(directory.path());
            UpOptions placed =
                    options.withWorkers(workers.prepare(options.workers(), progress, stop));
            if (from != null) {
                directory.adopt(from.identity(), placed.nodes());
            }
            List<String> flags = StartFlags.of(placed, console == null ? null : console.choice());
            Optional<String> difference =
                    StartFlags.difference(Remembered.read(directory.path()), placed, flags);
            directory.startsWith(flags);
            RunningCluster cluster = place(directory, placed, staticPods, workers, inLab, progress);
            // A challenge chooses its ports itself, which would look like changed flags.
            if (!ChallengeFiles.isChallenge(directory.path())) {
                difference.ifPresent(progress::notice);
            }
            if (difference.isPresent()
                    || from != null
                    || !new Swap(directory.path()).replaced().isEmpty()) {
                cluster.expectSpareNodes();
            }
            if (from != null) {
                try (from) {
                    from.fill(directory.path()).ifPresent(progress::notice);
                }
                progress.notice(
                        "copied the saved cluster; certificates and tokens that it has issued aren't valid here");
            }
            cluster.completeFiles();
            cluster.start(programs, console, notReady, stop, from != null || !directory.isFresh());
            return cluster;
        } catch (RuntimeException | Error e) {
            workers.discard(progress);
            discard(directory, e);
            directory.close();
            throw e;
        }
    }

    /** Fills a data directory with everything that the components need, without starting them. */
    public static RunningCluster prepare(DataDirectory directory, UpOptions options) {
        check(directory, options);
        RunningCluster cluster =
                place(
                        directory,
                        options,
                        false,
                        new DockerWorkers(directory.path()),
                        false,
                        Progress.silent());
        cluster.completeFiles();
        return cluster;
    }

    private static void check(DataDirectory directory, UpOptions options) {
        ComponentRules.check(options);
        WorkerRules.check(options, Remembered.read(directory.path()));
        directory.check(options);
    }

    private static RunningCluster place(
            DataDirectory directory,
            UpOptions options,
            boolean staticPods,
            DockerWorkers workers,
            boolean inLab,
            Progress progress) {
        boolean challenge = ChallengeFiles.isChallenge(directory.path());
        Ports ports = Ports.choose(options, directory.slots());
        directory.remember(options, ports, Platform.current().hostName());
        if (staticPods || challenge) {
            Manifests.enable(directory.path(), inLab);
        }
        CommandLines lines =
                new CommandLines(options, ports, directory.path(), directory.identity());
        Progress shown =
                challenge ? new RunningChallenge.QuietStart(directory.path(), progress) : progress;
        return new RunningCluster(directory, lines, options, workers, inLab, shown);
    }

    private static void discard(DataDirectory directory, Throwable why) {
        try {
            directory.discard();
        } catch (UserException e) {
            why.addSuppressed(e);
        }
    }
}
