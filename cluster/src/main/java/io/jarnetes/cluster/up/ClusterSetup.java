package io.jarnetes.cluster.up;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.ComponentRules;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.FirstStart;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Staging;
import io.jarnetes.cluster.directory.StateWriter;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.staticpods.ManifestRules;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.cluster.workers.WorkerRules;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Checks a specification, and prepares the data directory for a {@link RunningCluster}. */
public final class ClusterSetup {

    private final DataDirectory directory;
    private final StartPlan plan;
    private final StateWriter state;
    private final DockerWorkers workers;
    private final StartProgress progress;
    private final CompletableFuture<Void> stop;

    ClusterSetup(
            DataDirectory directory,
            StartPlan plan,
            StartProgress progress,
            CompletableFuture<Void> stop) {
        this.directory = directory;
        this.plan = plan;
        this.state = directory.begin(progress::notice);
        this.workers = new DockerWorkers(directory.path());
        this.progress = progress;
        this.stop = stop;
    }

    /** Starts everything, but returns early, without being ready, once {@code stop} completes. */
    public static RunningCluster start(
            StartPlan plan, StartProgress progress, CompletableFuture<Void> stop) {
        UpProcess.stopIfLeftBehind(plan.spec().dataDir(), progress::notice, stop);
        DataDirectory directory = DataDirectory.open(plan.spec().dataDir(), plan.tools().policy());
        ClusterSetup setup = null;
        try {
            setup = new ClusterSetup(directory, plan, progress, stop);
            RunningCluster cluster = setup.prepare();
            cluster.start();
            return cluster;
        } catch (RuntimeException | Error e) {
            try (directory) {
                if (setup != null) {
                    setup.releaseWorkers();
                    setup.state.apply(
                            new Event.Ended(
                                    stop.isDone() ? null : Failure.of(e),
                                    Detached.logBytes(directory.path())));
                }
                if (!plan.tools().policy().isManaged()) {
                    directory.discard();
                }
            } catch (UserException later) {
                e.addSuppressed(later);
            }
            throw e;
        }
    }

    /** A first start that has stalled counts as a cluster, so its volumes stay. */
    private void releaseWorkers() {
        if (directory.isTakenOver()) {
            return;
        }
        if (directory.isUnfinished()) {
            workers.discard(progress);
        } else {
            workers.close(progress);
        }
    }

    /** Fills the data directory with everything that the components need, without starting them. */
    RunningCluster prepare() {
        Path dir = directory.path();
        InitialData from = plan.from();
        StartProgress shown =
                plan.tools().policy().explains() ? progress : new QuietStart(state, progress);
        directory.beginAgain(from != null, progress::notice);
        Remembered last = directory.remembered();
        ClusterSpec spec = last.withKeptArgs(plan.spec());
        StartFlags.kept(plan.spec(), spec).forEach(shown::notice);
        if (from != null) {
            spec = adopt(from, spec);
        }
        check(spec, last);
        Staging.cleanUp(dir);
        spec = spec.withWorkers(workers.prepare(spec.workers(), progress, stop));
        CommandLines lines = place(spec, last);
        workers.takeVolumes();
        Optional<String> difference =
                last.exists()
                        ? StartFlags.difference(
                                last.asked(),
                                last.withKeptArgs(last.asked().withArgs(Map.of())),
                                directory.remembered().asked())
                        : Optional.empty();
        difference.ifPresent(shown::notice);
        if (from != null) {
            try (from) {
                from.fill(dir).ifPresent(progress::notice);
            }
            progress.notice(
                    "copied the saved cluster; certificates and tokens that it has issued aren't valid here");
        }
        RunningCluster cluster =
                new RunningCluster(directory, state, lines, workers, plan, shown, stop);
        if (difference.isPresent() || from != null || !new Swap(dir).replaced().isEmpty()) {
            cluster.expectSpareNodes();
        }
        cluster.completeFiles();
        return cluster;
    }

    /** The prefix belongs to the data, so no later start may forget it. */
    private ClusterSpec adopt(InitialData from, ClusterSpec spec) {
        boolean named = ExtraArgs.namesEtcdPrefix(spec.components());
        String prefix =
                named
                        ? ExtraArgs.etcdPrefix(spec.components())
                        : from.etcdPrefix().orElse(ExtraArgs.USUAL_PREFIX);
        boolean usual = prefix.equals(ExtraArgs.USUAL_PREFIX);
        if (!usual && !named) {
            progress.notice(
                    "the saved objects are under %s, so that is the API server's --etcd-prefix"
                            .formatted(prefix));
        }
        directory.adopt(from.identity(), spec.nodes(), usual ? "" : prefix);
        return directory.remembered().withKeptArgs(spec);
    }

    private void check(ClusterSpec spec, Remembered last) {
        ComponentRules.check(spec);
        WorkerRules.check(spec, last, plan.tools().workers());
        directory.check(spec);
        if (spec.staticPods() || Manifests.of(directory.path()).isPresent()) {
            ManifestRules.check(spec);
        } else {
            new Manifests(directory.path()).requireUnused();
        }
    }

    private CommandLines place(ClusterSpec spec, Remembered last) {
        Ports ports = Ports.choose(spec, last.ports());
        state.require(new Event.MembersPlaced(ports.members(), ports.membersChanged()));
        // A tool that manages the directory knows best when its cluster is complete.
        boolean isFirst = directory.isFresh() && !plan.tools().policy().isManaged();
        InitialData from = plan.from();
        directory.remember(
                spec,
                ports,
                isFirst
                        ? new FirstStart(
                                UUID.randomUUID().toString().substring(0, 8),
                                from == null ? "" : from.source())
                        : null);
        if (spec.staticPods()
                || plan.tools().extensions().stream().anyMatch(Extension::needsStaticPods)) {
            Manifests.enable(directory.path(), spec.host() == Host.LAB);
        }
        return new CommandLines(spec, ports, directory.remembered().identity());
    }

    /** Drops the notices of a start, because they would tell what is broken. */
    private record QuietStart(StateWriter state, StartProgress shown) implements StartProgress {

        @Override
        public void up(String what, String detail) {
            shown.up(what, detail);
        }

        @Override
        public void notice(String sentence) {
            if (state.current().phase().wasReady()) {
                shown.notice(sentence);
            }
        }
    }
}
