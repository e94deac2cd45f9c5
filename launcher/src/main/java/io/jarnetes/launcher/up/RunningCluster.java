package io.jarnetes.launcher.up;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.probe.Tap;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.challenge.running.RunningChallenge;
import io.jarnetes.launcher.challenge.setup.Stage;
import io.jarnetes.launcher.cli.UpConsole;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.Component;
import io.jarnetes.launcher.cluster.Components;
import io.jarnetes.launcher.cluster.Controls;
import io.jarnetes.launcher.cluster.EtcdMembers;
import io.jarnetes.launcher.cluster.RestartPolicy;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.LabContainer;
import io.jarnetes.launcher.directory.StatusFile;
import io.jarnetes.launcher.directory.Swap;
import io.jarnetes.launcher.manifests.Manifests;
import io.jarnetes.launcher.members.MemberStarts;
import io.jarnetes.launcher.staticpods.StaticPods;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.workers.DockerWorkers;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops all components of one data directory, for {@code up} and for the public {@code
 * ControlPlane}, which documents the methods that both have.
 */
public final class RunningCluster implements AutoCloseable {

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
    private final DockerWorkers workers;
    private final Components components;
    private final Switches switches;
    private final MemberStarts starts;
    private final @Nullable StaticPods staticPods;
    private final ProgramStarter starter;
    private final TemporaryControls temporary;

    /** Ends shortly after the start. Until then, only the most urgent controllers run. */
    private final CompletableFuture<Void> headStart = new CompletableFuture<>();

    private final CompletableFuture<Void> wasReady = new CompletableFuture<>();
    private volatile Instant launched = Instant.EPOCH;
    private @Nullable UpConsole console;

    /** False for an ordinary start, which saves the request that lists the Nodes. */
    private boolean mayHaveSpareNodes;

    RunningCluster(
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
        this.starts =
                new MemberStarts(
                        directory.path(),
                        options,
                        lines,
                        components,
                        members,
                        progress::notice,
                        this::publishEndpoints);
        this.switches = new Switches(components, lines, progress::notice);
        switches.admitWith(starts);
        Manifests manifests = Manifests.of(directory.path()).orElse(null);
        this.staticPods =
                manifests == null
                        ? null
                        : new StaticPods(manifests, lines, components, time, progress::notice);
        ProgramStarter.Parts parts =
                new ProgramStarter.Parts(
                        options,
                        credentials,
                        members,
                        starts,
                        workers,
                        staticPods,
                        headStart,
                        directory.logs(),
                        time,
                        progress);
        this.starter = new ProgramStarter(parts);
        this.temporary = new TemporaryControls(directory.path(), parts, starter, lines, switches);
    }

    /**
     * Starts the components, and stops them again if that fails. See {@link ClusterSetup#start}.
     */
    void start(
            Map<String, Supplier<Program>> programs,
            @Nullable UpConsole console,
            @Nullable Consumer<String> notReady,
            CompletableFuture<Void> stop,
            boolean existing) {
        this.console = console;
        starter.use(programs);
        try {
            run(stop, notReady, existing);
        } catch (RuntimeException | Error e) {
            stopAll();
            throw e;
        }
    }

    void expectSpareNodes() {
        mayHaveSpareNodes = true;
    }

    /** Creates missing credentials, and checks the members' data in parallel to save time. */
    void completeFiles() {
        CompletableFuture<Void> checked =
                CompletableFuture.runAsync(
                        () -> starts.load(directory.isFresh()),
                        task -> Thread.ofPlatform().daemon().start(task));
        credentials.complete(!directory.isFresh(), progress::notice);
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

    private Component launch(CommandLines.Line line) {
        return starter.launch(switches.current(line));
    }

    private void publishEndpoints() {
        if (console != null) {
            console.useEndpoints(lines.etcdEndpoints());
        }
        directory.updateEnv(EnvFile.text(this));
    }

    private void restore(String staged, CompletableFuture<Void> stop) {
        progress.notice("restarting on a restored snapshot");
        members.liftFaults();
        switches.restartAround(() -> {
            new Swap(directory.path()).run(staged);
            launched = Instant.now();
        });
        // A challenge may have a second fault, which doesn't make the restore a failure.
        CompletableFuture<Void> over = stop.copy();
        Consumer<String> onStall =
                ChallengeFiles.isChallenge(dataDir())
                        ? _ -> over.complete(null)
                        : ReadyWait.failWith("the snapshot is restored, but ");
        if (!readyWait().await(launched, over, Progress.silent(), onStall)) {
            if (!stop.isDone()) {
                return;
            }
            throw new UserException("the snapshot is restored, but the control plane was stopped");
        }
        // If the restore has unblocked the start, wait until jarnetes.env is written.
        CompletableFuture.anyOf(wasReady, stop, failed()).join();
        reportSpareNodes();
        progress.notice("ready again");
    }

    private void reportSpareNodes() {
        SpareNodes.notice(options, apiServer(), pki()).ifPresent(progress::notice);
    }

    private void record(List<StatusFile.Entry> statuses) {
        try {
            StatusFile.write(directory.path(), statuses);
        } catch (IOException e) {
            // If a full disk has ended a component, that error says it all.
            if (statuses.stream()
                    .noneMatch(each -> each.status().state() == ComponentStatus.State.FAILED)) {
                progress.notice("`status` can't show what has changed: " + Sentence.of(e));
            }
        }
    }

    private void run(
            CompletableFuture<Void> stop, @Nullable Consumer<String> notReady, boolean existing) {
        try {
            Files.createDirectories(directory.logs());
        } catch (IOException e) {
            throw new UserException("logs can't be written: " + Sentence.of(e), e);
        }
        boolean isChallenge = ChallengeFiles.isChallenge(dataDir());
        // Challenges need all controllers, and workers need several to join.
        if (isChallenge || options.workers().enabled()) {
            headStart.complete(null);
        }
        if (notReady != null) {
            components.surviveFailures((name, error) ->
                    !existing
                            || (RestartPolicy.blamesFlags(
                                            options, name, error, credentials::areDamaged)
                                    && (staticPods == null || !staticPods.isEdited(name))));
        }
        if (!directory.isFresh()) {
            if (notReady == null) {
                credentials.requireUnexpired();
            }
            credentials.startCheck();
        }
        launched = Instant.now();
        components.startAll();
        switches.restoreStops();
        if (staticPods != null) {
            staticPods.watch();
        }
        RunningChallenge challenge = isChallenge ? new RunningChallenge(dataDir()) : null;
        openConsole(challenge, stop);
        Consumer<String> onStall = notReady != null && existing ? notReady : ReadyWait.failWith("");
        if (challenge != null) {
            open(challenge, stop);
        } else if (readyWait().await(launched, stop, progress, onStall)) {
            announceReady(stop, existing);
        }
    }

    private void openConsole(@Nullable RunningChallenge challenge, CompletableFuture<Void> stop) {
        if (console != null) {
            if (challenge != null) {
                console.show(challenge);
            }
            Controls controls =
                    new Controls(members, components, switches, staged -> restore(staged, stop));
            console.open(directory.path(), controls, progress);
            synchronized (directory) {
                directory.writeEnv(EnvFile.text(this));
            }
        }
    }

    private void open(RunningChallenge challenge, CompletableFuture<Void> stop) {
        StaticPods pods = Objects.requireNonNull(staticPods);
        List<Program> running = starter.running();
        var stage = new Stage(dataDir(), lines, components, switches, members, pods, running, stop);
        if (challenge.open(stage, readyWait(), launched, progress)) {
            markReady();
            progress.notice(challenge.introduction());
        }
    }

    private void announceReady(CompletableFuture<Void> stop, boolean existing) {
        components.ready();
        // A temporary control plane makes the key only when its kubeconfig is asked for, so
        // that it doesn't take CPU time from the first test.
        if (!options.temporary()) {
            administratorKey.replace().join();
        }
        if (staticPods != null) {
            staticPods.awaitMirrors(stop);
        }
        if (!options.components().apiOnly()
                && !FirstWrites.await(starter.running(), existing, stop)
                && !existing) {
            progress.notice(
                    "Warning: the controllers haven't finished their first writes; see `jarnetes logs kube-controller-manager`");
        }
        // A test's first snapshot needs all controllers.
        if (options.temporary()) {
            headStart.complete(null);
        }
        var _ = headStart.completeOnTimeout(null, HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
        credentials.remoteAccess().ifPresent(progress::notice);
        if (mayHaveSpareNodes) {
            reportSpareNodes();
        }
        markReady();
    }

    private void markReady() {
        // The lock keeps a concurrent membership change from being overwritten.
        synchronized (directory) {
            directory.ready(EnvFile.text(this));
        }
        wasReady.complete(null);
    }

    private ReadyWait readyWait() {
        return new ReadyWait(directory, lines, options, credentials, components);
    }

    public CompletableFuture<String> failed() {
        return components.failed().thenApply(Failure::text);
    }

    /** A member's error, if so many have failed for good that etcd has no quorum. */
    Optional<String> etcdFailure() {
        Map<String, String> errors = new TreeMap<>();
        for (ComponentStatus each : components()) {
            if (each.state() == ComponentStatus.State.FAILED) {
                errors.put(each.name(), each.name() + " has failed: " + each.lastReason());
            }
        }
        return errors.isEmpty() || lines.majorityRuns(name -> !errors.containsKey(name))
                ? Optional.empty()
                : errors.values().stream().findFirst();
    }

    public List<ComponentStatus> components() {
        return components.statuses();
    }

    public void stopComponent(String name) {
        switches.stop(name);
    }

    public void startComponent(String name) {
        switches.start(name);
    }

    public Tap tap() {
        return members.tap();
    }

    public String apiServer() {
        return lines.apiserverUrl();
    }

    public Path kubeconfig() {
        administratorKey.replace().join();
        return pki().kubeconfig("admin");
    }

    public List<String> etcdEndpoints() {
        return lines.etcdEndpoints();
    }

    public PkiDirectory pki() {
        return credentials.pki();
    }

    public Path dataDir() {
        return directory.path();
    }

    public boolean insecureEtcd() {
        return options.insecureEtcd();
    }

    public TemporaryControls temporary() {
        return temporary;
    }

    @Override
    public void close() {
        stopAll();
        workers.close(progress);
        directory.close();
    }

    private void stopAll() {
        if (staticPods != null) {
            staticPods.close();
        }
        starts.close();
        directory.removeEnv();
        if (console != null) {
            console.close(progress);
        }
        // The other components give up their leases as they stop, for which they need etcd.
        members.liftFaults();
        temporary.close();
        administratorKey.close();
        components.close();
        members.close();
    }
}
