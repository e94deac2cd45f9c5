package io.jarnetes.launcher;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.controllermanager.KubeControllerManager;
import io.jarnetes.launcher.cli.Programs;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.Component;
import io.jarnetes.launcher.cluster.Components;
import io.jarnetes.launcher.cluster.Controls;
import io.jarnetes.launcher.cluster.EtcdMembers;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.cluster.UpConsole;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.Ports;
import io.jarnetes.launcher.directory.StatusFile;
import io.jarnetes.launcher.directory.Swap;
import io.jarnetes.launcher.network.Machine;
import io.jarnetes.launcher.reset.Snapshots;
import io.jarnetes.launcher.snapshot.OneCluster;
import io.jarnetes.launcher.snapshot.SavedCluster;
import io.jarnetes.launcher.snapshot.Staging;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.up.AdministratorKey;
import io.jarnetes.launcher.up.Credentials;
import io.jarnetes.launcher.up.EnvFile;
import io.jarnetes.launcher.up.LabContainer;
import io.jarnetes.launcher.up.ReadyWait;
import io.jarnetes.launcher.workers.DockerWorkers;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A whole control plane in this process: etcd's members, kube-apiserver, kube-controller-manager,
 * kube-scheduler and simulated nodes. Any number of them can run in one JVM, each with its own data
 * directory.
 *
 * <pre>{@code
 * try (ControlPlane cluster = ControlPlane.start(UpOptions.ephemeral(dir), Progress.silent())) {
 *     connect(cluster.kubeconfig());
 * }
 * }</pre>
 *
 * <p>A component that ends by itself is started again, with back-off, unless it can't recover
 * ({@link #failed}).
 *
 * <p>It prints nothing: the components log to files. The JVM itself warns of native code unless it
 * is started with {@code --enable-native-access=ALL-UNNAMED}.
 */
public final class ControlPlane implements AutoCloseable {

    private static final int HEAD_START_MILLIS = 1_500;

    private final DataDirectory directory;
    private final CommandLines lines;
    private final UpOptions options;
    private final boolean inLab;
    private final Progress progress;
    private final Credentials credentials;
    private final AdministratorKey administratorKey;
    private final EtcdMembers members = new EtcdMembers();
    private final ServerTime time = new ServerTime();
    private final List<Program> running = new CopyOnWriteArrayList<>();
    private final DockerWorkers workers;
    private final Components components;
    private final Switches switches;
    private final OneCluster oneCluster;

    /** Ends shortly after the start. Until then, only what a Deployment needs is running. */
    private final CompletableFuture<Void> headStart = new CompletableFuture<>();

    private @Nullable Snapshots snapshots;
    private @Nullable UpConsole console;

    private ControlPlane(
            DataDirectory directory,
            CommandLines lines,
            UpOptions options,
            DockerWorkers workers,
            boolean inLab,
            Progress progress) {
        this.workers = workers;
        this.directory = directory;
        this.lines = lines;
        this.options = options;
        this.inLab = inLab;
        this.progress = progress;
        this.credentials = new Credentials(options, lines, inLab);
        this.administratorKey = new AdministratorKey(credentials);
        this.components =
                new Components(
                        workers.addTo(lines.all()), this::launch, progress::notice, this::record);
        this.oneCluster = new OneCluster(directory.path(), lines.peerUrls());
        this.switches = new Switches(components, lines, progress::notice);
    }

    /**
     * Starts everything and waits until it is ready.
     *
     * @throws UserException with one sentence if the caller can correct the problem. Then nothing
     *     is left running, and a first start leaves no incomplete files
     */
    public static ControlPlane start(UpOptions options, Progress progress) {
        boolean inLab = LabContainer.isIndicatedBy(System.getenv());
        return start(options, inLab, null, null, progress, new CompletableFuture<>());
    }

    /**
     * Starts everything, but returns early, without being ready, once {@code stop} completes.
     *
     * @param from the data of a new cluster, which is closed when it has been copied; null for none
     */
    public static ControlPlane start(
            UpOptions options,
            boolean inLab,
            @Nullable SavedCluster from,
            @Nullable UpConsole console,
            Progress progress,
            CompletableFuture<Void> stop) {

        DataDirectory directory = DataDirectory.open(options.dataDir());
        DockerWorkers workers = new DockerWorkers(directory.path());
        try {
            directory.check(options);
            Staging.cleanUp(directory.path());
            UpOptions placed =
                    options.withWorkers(workers.prepare(options.workers(), progress, stop));
            if (from != null) {
                directory.adopt(from.identity(), placed.nodes());
            }
            ControlPlane cluster = place(directory, placed, workers, inLab, progress);
            if (from != null) {
                try (from) {
                    from.fill(directory.path());
                }
                progress.notice(
                        "copied the saved cluster; certificates and tokens that it has issued aren't valid here");
            }
            cluster.completeFiles();
            cluster.console = console;
            try {
                cluster.run(stop);
            } catch (RuntimeException | Error e) {
                cluster.stopAll();
                throw e;
            }
            return cluster;
        } catch (RuntimeException | Error e) {
            workers.discard(progress);
            discard(directory, e);
            directory.close();
            throw e;
        }
    }

    /** Fills a data directory with everything that the components need, without starting them. */
    public static ControlPlane prepare(DataDirectory directory, UpOptions options) {
        directory.check(options);
        ControlPlane cluster =
                place(
                        directory,
                        options,
                        new DockerWorkers(directory.path()),
                        false,
                        Progress.silent());
        cluster.completeFiles();
        return cluster;
    }

    private static ControlPlane place(
            DataDirectory directory,
            UpOptions options,
            DockerWorkers workers,
            boolean inLab,
            Progress progress) {
        Ports ports = Ports.choose(options, directory.peerPorts());
        directory.remember(options, ports, Machine.name());
        CommandLines lines =
                new CommandLines(options, ports, directory.path(), directory.identity());
        return new ControlPlane(directory, lines, options, workers, inLab, progress);
    }

    /** The members' data is checked meanwhile, so that the start doesn't wait for that. */
    private void completeFiles() {
        CompletableFuture<Void> checked =
                CompletableFuture.runAsync(
                        oneCluster::checkAll, task -> Thread.ofPlatform().daemon().start(task));
        credentials.complete();
        try {
            checked.join();
        } catch (CompletionException e) {
            throw new UserException(Sentence.of(e), e);
        }
    }

    /** See {@link LabContainer}. */
    public boolean inLab() {
        return inLab;
    }

    private static void discard(DataDirectory directory, Throwable why) {
        try {
            directory.discard();
        } catch (UserException e) {
            why.addSuppressed(e);
        }
    }

    private Component launch(CommandLines.Line line) {
        Map<String, Supplier<Program>> programs = Programs.all();
        programs.put("etcd", () -> member(line.component()));
        programs.put("kube-apiserver", () -> new KubeApiserver(members.tap()));
        programs.put("kube-controller-manager", () -> new KubeControllerManager(headStart));
        workers.program(line.component())
                .ifPresent(worker -> programs.put(worker.name(), () -> worker));
        Supplier<Program> program = programs.get(line.program());
        if (program == null) {
            throw new IllegalStateException("no program " + line.program());
        }
        Program started = program.get();
        running.add(started);
        Component component =
                Component.start(switches.current(line), started, directory.logs(), time);
        component.ended().whenComplete((_, _) -> running.remove(started));
        return component;
    }

    /** The user may have replaced the data of a member while it was stopped. */
    private Program member(String name) {
        if (components.isOperating() && components.anyMemberRuns()) {
            oneCluster.checkUnchanged(name);
        } else if (components.isOperating()) {
            new Swap(directory.path()).finish();
            oneCluster.checkAll();
        }
        return members.program(
                name,
                () -> {
                    if (components.isOperating()) {
                        oneCluster.ended(name);
                    }
                });
    }

    private void restore(String staged, CompletableFuture<Void> stop) {
        progress.notice("restarting on a restored snapshot");
        members.liftFaults();
        switches.restartAround(() -> new Swap(directory.path()).run(staged));
        if (!awaitReady(stop, Progress.silent())) {
            throw new UserException("the snapshot is restored, but the control plane was stopped");
        }
        progress.notice("ready again");
    }

    private void record(List<ComponentStatus> statuses) {
        try {
            StatusFile.write(directory.path(), statuses);
        } catch (IOException e) {
            // If a full disk has ended a component, that error says it all.
            if (statuses.stream().noneMatch(each -> each.state() == ComponentStatus.State.FAILED)) {
                progress.notice("`status` can't show what has changed: " + Sentence.of(e));
            }
        }
    }

    private void run(CompletableFuture<Void> stop) {
        try {
            Files.createDirectories(directory.logs());
        } catch (IOException e) {
            throw new UserException("logs can't be written: " + Sentence.of(e), e);
        }
        // A test's first snapshot waits for all controllers, and workers need several to join.
        if (options.temporary() || options.workers().enabled()) {
            headStart.complete(null);
        }
        components.startAll();
        if (awaitReady(stop, progress)) {
            components.ready();
            var _ = headStart.completeOnTimeout(null, HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
            credentials.remoteAccess().ifPresent(progress::notice);
            if (console != null) {
                Controls controls =
                        new Controls(
                                members, components, switches, staged -> restore(staged, stop));
                console.open(directory.path(), controls, progress);
            }
            directory.ready(EnvFile.text(this));
            // A temporary control plane makes the key only when its kubeconfig is asked for, so
            // that it doesn't take CPU time from the first test.
            if (!options.temporary()) {
                administratorKey.replaceAfter(headStart);
            }
        }
    }

    private boolean awaitReady(CompletableFuture<Void> stop, Progress shown) {
        return new ReadyWait(directory, lines, options, pki(), components).await(stop, shown);
    }

    /**
     * Completes with one sentence when a component has ended for a reason that a restart can't
     * correct, such as a full disk or damaged data. The other components run until {@link #close}.
     */
    public CompletableFuture<String> failed() {
        return components.failed();
    }

    /** All components, each after those that it depends on. */
    public List<ComponentStatus> components() {
        return components.statuses();
    }

    /**
     * Stops one component and waits until it has ended. It stays stopped until {@link
     * #startComponent}, and all others go on.
     *
     * @param name one of the names in {@link #components}, or a simulated node
     * @throws UserException if there is no such component, or if it doesn't stop
     */
    public void stopComponent(String name) {
        switches.stop(name);
    }

    /**
     * Starts a component that is stopped or waits for its restart; does nothing if it runs. Returns
     * before the component is ready.
     *
     * @param name one of the names in {@link #components}, or a simulated node
     * @throws UserException if there is no such component
     */
    public void startComponent(String name) {
        switches.start(name);
    }

    /** The API server's URL. */
    public String apiServer() {
        return lines.apiserverUrl();
    }

    /** The administrator's kubeconfig, with a key that every client can read. */
    public Path kubeconfig() {
        administratorKey.replace().join();
        return pki().kubeconfig("admin");
    }

    /** The client URLs of etcd's members. */
    public List<String> etcdEndpoints() {
        return lines.etcdEndpoints();
    }

    /**
     * The directory of keys and certificates; clients of etcd use {@code etcd/healthcheck-client}.
     */
    public PkiDirectory pki() {
        return credentials.pki();
    }

    public Path dataDir() {
        return directory.path();
    }

    /** Whether etcd speaks plain HTTP. */
    public boolean insecureEtcd() {
        return options.insecureEtcd();
    }

    /**
     * Saves the state of all objects in memory, for {@link #reset}. Waits until controllers and
     * nodes are idle for a moment. Only for {@linkplain UpOptions#withTemporaryData temporary}
     * control planes.
     */
    public void save(String name) {
        snapshots().save(name);
    }

    /**
     * Restores all objects to a saved state within milliseconds, bypassing finalizers and graceful
     * deletion. Watches see the changes. Controllers, scheduler and nodes have seen them, and are
     * at rest, when this returns.
     */
    public void reset(String name) {
        snapshots().reset(name);
    }

    /**
     * Moves forward the time by which objects and leases age, so that schedules, times to live and
     * deadlines are reached at once. A {@link #reset} doesn't undo this.
     */
    public void advance(Duration by) {
        requireTemporary();
        time.advance(by);
    }

    private void requireTemporary() {
        if (!options.temporary()) {
            throw new UserException(
                    "only a temporary control plane can save and reset its state and move its time:"
                            + " start it with `up --temporary`");
        }
    }

    private synchronized Snapshots snapshots() {
        requireTemporary();
        if (snapshots == null) {
            snapshots = new Snapshots(etcdEndpoints(), insecureEtcd() ? null : pki(), running);
        }
        return snapshots;
    }

    /** Stops everything, each component before those that it depends on. */
    @Override
    public void close() {
        directory.removeEnv();
        stopAll();
        workers.close(progress);
        directory.close();
    }

    private void stopAll() {
        if (console != null) {
            console.close(progress);
        }
        // The other components give up their leases as they stop, for which they need etcd.
        members.liftFaults();
        synchronized (this) {
            if (snapshots != null) {
                snapshots.close();
            }
        }
        administratorKey.close();
        components.close();
        members.close();
    }
}
