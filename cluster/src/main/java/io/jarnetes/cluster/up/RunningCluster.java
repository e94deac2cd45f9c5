package io.jarnetes.cluster.up;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Heap;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Component;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.components.Controls;
import io.jarnetes.cluster.components.EtcdMembers;
import io.jarnetes.cluster.components.RestartPolicy;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.LabContainer;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.members.MemberStarts;
import io.jarnetes.cluster.staticpods.StaticPods;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
    private final StartPlan plan;
    private final CompletableFuture<Void> stop;
    private final Progress progress;
    private final Credentials credentials;
    private final AdministratorKey administratorKey;
    private final EtcdMembers members = new EtcdMembers();
    private final ServerTime time = new ServerTime();
    private final DockerWorkers workers;
    private final StatusWriter statusWriter;
    private final Components components;
    private final Switches switches;
    private final MemberStarts starts;
    private final @Nullable StaticPods staticPods;
    private final ProgramStarter starter;
    private final HeapRecord heapRecord;

    /**
     * Ends shortly after the start. Until then, only the most urgent controllers run. This saves a
     * tenth of the CPU time of a new cluster's first Deployment.
     */
    private final CompletableFuture<Void> headStart = new CompletableFuture<>();

    private final CompletableFuture<Void> wasReady = new CompletableFuture<>();
    private volatile Instant launched = Instant.EPOCH;

    /** False for an ordinary start, which saves the request that lists the Nodes. */
    private boolean mayHaveSpareNodes;

    RunningCluster(
            DataDirectory directory,
            CommandLines lines,
            UpOptions options,
            DockerWorkers workers,
            StartPlan plan,
            Progress progress,
            CompletableFuture<Void> stop) {
        this.workers = workers;
        this.directory = directory;
        this.lines = lines;
        this.options = options;
        this.plan = plan;
        this.stop = stop;
        this.progress = progress;
        this.credentials = new Credentials(options, lines, plan.inLab());
        this.administratorKey = new AdministratorKey(credentials);
        this.statusWriter = new StatusWriter(directory.path(), progress::notice);
        this.components =
                new Components(
                        workers.addTo(lines.all()),
                        this::launch,
                        progress::notice,
                        statusWriter::write);
        this.starts =
                new MemberStarts(
                        directory.path(),
                        policy(),
                        options,
                        lines,
                        components,
                        members,
                        progress::notice,
                        this::publishEndpoints);
        this.switches = new Switches(components, lines, policy(), progress::notice);
        switches.admitWith(starts);
        Manifests manifests = Manifests.of(directory.path()).orElse(null);
        this.staticPods =
                manifests == null
                        ? null
                        : new StaticPods(
                                manifests,
                                policy(),
                                lines,
                                components,
                                starts,
                                time,
                                progress::notice);
        ProgramStarter.Parts parts =
                new ProgramStarter.Parts(
                        plan,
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
        this.heapRecord =
                new HeapRecord(directory.path(), Heap.ofThisProcess()::sizeBytes, starter::stored);
    }

    /**
     * Starts the components, and stops them again if that fails. See {@link ClusterSetup#start}.
     */
    void start() {
        try {
            heapRecord.check().ifPresent(progress::notice);
            run(plan.notReady(), plan.from() != null || !directory.isFresh());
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
        // Until the components start, a processor is free for the key.
        if (directory.isFresh() && !options.temporary() && policy().expectsHealth()) {
            administratorKey.prepare();
        }
        CompletableFuture<Void> checked =
                CompletableFuture.runAsync(
                        () -> starts.load(directory.isFresh()),
                        task -> Thread.ofPlatform().daemon().start(task));
        credentials.complete(!directory.isFresh(), policy(), progress::notice);
        try {
            checked.join();
        } catch (CompletionException e) {
            throw new UserException(Sentence.of(e), e);
        }
    }

    /** See {@link LabContainer}. */
    public boolean inLab() {
        return plan.inLab();
    }

    Policy policy() {
        return plan.tools().policy();
    }

    public ClusterParts parts() {
        Controls controls = new Controls(policy(), members, components, switches, this::restore);
        return new ClusterParts(
                options,
                lines,
                controls,
                staticPods,
                starter.running(),
                starter.overrides(),
                time,
                progress);
    }

    private Component launch(CommandLines.Line line) {
        return starter.launch(switches.current(line));
    }

    private void publishEndpoints() {
        plan.tools().extensions().forEach(each -> each.useEndpoints(lines.etcdEndpoints()));
        directory.updateEnv(EnvFile.text(this));
    }

    private void restore(String staged) {
        progress.notice("restarting on a restored snapshot");
        members.liftFaults();
        switches.restartAround(() -> {
            new Swap(directory.path()).run(staged);
            launched = Instant.now();
        });
        // Other damage that is there on purpose doesn't make the restore a failure.
        CompletableFuture<Void> over = stop.copy();
        Consumer<Stall> onStall =
                policy().expectsHealth()
                        ? ReadyWait.failWith("the snapshot is restored, but ")
                        : _ -> over.complete(null);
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

    private void run(@Nullable Consumer<Stall> notReady, boolean existing) {
        try {
            Files.createDirectories(directory.logs());
        } catch (IOException e) {
            throw UserException.because("logs can't be written", e);
        }
        // Workers need several controllers to join, and a broken cluster may never end the head
        // start.
        if (!policy().expectsHealth() || options.workers().enabled()) {
            headStart.complete(null);
        }
        if (notReady != null) {
            components.surviveFailures((name, error) ->
                    !existing
                            || (!policy().isManaged()
                                    && RestartPolicy.blamesFlags(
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
        plan.tools().extensions().forEach(each -> each.started(this));
        for (Extension extension : plan.tools().extensions()) {
            if (extension.finishStart(this, stop)) {
                return;
            }
        }
        Consumer<Stall> onStall = notReady != null && existing ? notReady : ReadyWait.failWith("");
        if (readyWait().await(launched, stop, progress, onStall)) {
            announceReady(existing);
        }
    }

    /** Lets shells and commands connect before the cluster is ready. */
    public void allowUnready() {
        synchronized (directory) {
            directory.writeEnv(EnvFile.text(this));
        }
    }

    private void announceReady(boolean existing) {
        components.ready();
        // A temporary control plane makes the key only when its kubeconfig is asked for, so
        // that it doesn't take CPU time from the first test.
        if (!options.temporary()) {
            administratorKey.replace();
        }
        if (staticPods != null) {
            staticPods.awaitMirrors(stop);
        }
        if (!options.components().apiOnly()
                && !FirstWrites.await(starter.running(), lines, existing, stop)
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

    public void markReady() {
        // The lock keeps a concurrent membership change from being overwritten.
        synchronized (directory) {
            directory.ready(EnvFile.text(this));
        }
        heapRecord.start();
        wasReady.complete(null);
    }

    /** When the components were last started all together. */
    public Instant launched() {
        return launched;
    }

    public ReadyWait readyWait() {
        return new ReadyWait(
                directory, lines, options, credentials, components, plan.tools().diagnoser());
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

    public String apiServer() {
        return lines.apiserverUrl();
    }

    public Path kubeconfig() {
        administratorKey.replace();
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

    @Override
    public void close() {
        stopAll();
        workers.close(progress);
        directory.close();
    }

    private void stopAll() {
        heapRecord.close();
        if (staticPods != null) {
            staticPods.close();
        }
        starts.close();
        directory.removeEnv();
        plan.tools().extensions().forEach(each -> each.close(progress));
        // The other components give up their leases as they stop, for which they need etcd.
        members.liftFaults();

        administratorKey.close();
        components.close();
        statusWriter.close();
        members.close();
    }
}
