package io.jarnetes.cluster.up;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Heap;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Component;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.components.EtcdMembers;
import io.jarnetes.cluster.components.RestartPolicy;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.control.Control;
import io.jarnetes.cluster.control.ControlPort;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.StateWriter;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.members.MemberStarts;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.Phase;
import io.jarnetes.cluster.staticpods.StaticPods;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.Steps.Step;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts and stops all components of one data directory, and tells its state what happens. */
public final class RunningCluster implements AutoCloseable {

    private static final int HEAD_START_MILLIS = 1_500;

    private final DataDirectory directory;
    private final StateWriter state;
    private final CommandLines lines;
    private final ClusterSpec spec;
    private final StartPlan plan;
    private final CompletableFuture<Void> stop;
    private final StartProgress progress;
    final Credentials credentials;
    private final AdministratorKey administratorKey;
    private final EtcdMembers members = new EtcdMembers();
    private final ServerTime time = new ServerTime();
    final DockerWorkers workers;
    private final Components components;
    private final Switches switches;
    private final Control control;
    final MemberStarts starts;
    private final @Nullable StaticPods staticPods;
    private final ProgramStarter starter = new ProgramStarter(this);
    private final HeapRecord heapRecord;
    private final Steps steps = new Steps();

    /**
     * Ends shortly after the start. Until then, only the most urgent controllers run. This saves a
     * tenth of the CPU time of a new cluster's first Deployment.
     */
    final CompletableFuture<Void> headStart = new CompletableFuture<>();

    private final CompletableFuture<Void> wasReady = new CompletableFuture<>();
    private volatile Instant launched = Instant.EPOCH;
    private @Nullable ControlPort port;

    /** False for an ordinary start, which saves the request that lists the Nodes. */
    private boolean mayHaveSpareNodes;

    RunningCluster(
            DataDirectory directory,
            StateWriter state,
            CommandLines lines,
            DockerWorkers workers,
            StartPlan plan,
            StartProgress progress,
            CompletableFuture<Void> stop) {
        this.directory = directory;
        this.state = state;
        this.lines = lines;
        this.spec = lines.spec();
        this.workers = workers;
        this.plan = plan;
        this.progress = progress;
        this.stop = stop;
        Path dir = directory.path();
        Consumer<String> notices = progress::notice;
        credentials = new Credentials(lines);
        administratorKey = new AdministratorKey(credentials);
        components =
                new Components(workers.addTo(lines.all()), this::launch, notices, this::observed);
        starts =
                new MemberStarts(
                        policy(),
                        lines,
                        components,
                        members,
                        notices,
                        state::apply,
                        this::publishEndpoints);
        switches = new Switches(components, lines, policy(), notices);
        switches.admitWith(starts);
        control = new Control(policy(), members, components, switches, this::restore, this::answer);
        Manifests manifests = Manifests.of(dir).orElse(null);
        staticPods =
                manifests == null
                        ? null
                        : new StaticPods(
                                manifests, policy(), lines, components, starts, time, notices);
        heapRecord = new HeapRecord(dir, Heap.ofThisProcess()::sizeBytes, starter::stored);
    }

    void expectSpareNodes() {
        mayHaveSpareNodes = true;
    }

    /** Creates missing credentials, and checks the members' data in parallel to save time. */
    void completeFiles() {
        // Until the components start, a processor is free for the key.
        if (directory.isFresh() && !spec.temporary() && policy().expectsHealth()) {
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

    /** Starts the components, and stops them again if that fails. */
    void start() {
        Optional<StaticPods> pods = Optional.ofNullable(staticPods);
        ClusterWatch watch = new ClusterWatch(this, directory, state);
        try {
            steps.start(
                    Step.of(this::prepareLaunch),
                    Step.atEnd(members::close),
                    new Step(this::launchAll, components::close),
                    // The components give up their leases as they stop, for which they need etcd.
                    Step.atEnd(members::liftFaults),
                    Step.atEnd(administratorKey::close),
                    new Step(
                            () -> tools().extensions().forEach(each -> each.started(this)),
                            () -> tools().extensions().forEach(each -> each.close(progress))),
                    new Step(this::takeRequests, this::refuseRequests),
                    Step.atEnd(starts::close),
                    new Step(
                            () -> pods.ifPresent(StaticPods::watch),
                            () -> pods.ifPresent(StaticPods::close)),
                    new Step(watch::start, watch::close),
                    new Step(this::awaitReady, heapRecord::close));
        } catch (RuntimeException | Error e) {
            stopSteps();
            throw e;
        }
    }

    /** Whether the cluster has data, which is worth a repair. */
    private boolean isExisting() {
        return plan.from() != null || !directory.isFresh();
    }

    private void prepareLaunch() {
        heapRecord.check().ifPresent(progress::notice);
        try {
            Files.createDirectories(directory.logs());
        } catch (IOException e) {
            throw UserException.because("logs can't be written", e);
        }
        // Workers need several controllers to join, and a broken cluster may never end the head
        // start.
        if (!policy().expectsHealth() || spec.workers().enabled()) {
            headStart.complete(null);
        }
        if (spec.host() != Host.PROGRAM) {
            components.surviveFailures(this::endsTheStart);
        }
        if (!directory.isFresh()) {
            if (spec.host() == Host.PROGRAM) {
                credentials.requireUnexpired();
            }
            credentials.startCheck();
        }
    }

    private boolean endsTheStart(String component, Failure error) {
        return !isExisting()
                || (!policy().isManaged()
                        && RestartPolicy.blamesFlags(
                                spec, component, error, credentials::areDamaged)
                        && (staticPods == null || !staticPods.isEdited(component)));
    }

    private void launchAll() {
        launched = Instant.now();
        components.startAll();
        switches.restoreStops();
    }

    private Component launch(CommandLines.Line line) {
        return starter.launch(switches.current(line));
    }

    /** Lets shells and commands connect, also before the cluster is ready. */
    private void takeRequests() {
        port = new ControlPort(control, tools().controlAddress());
        // The lock keeps a concurrent change of the members from being overwritten.
        synchronized (state) {
            state.require(new Event.Launched(port.access(EnvFile.text(this))));
        }
    }

    private void refuseRequests() {
        if (port != null) {
            port.close();
        }
    }

    private void publishEndpoints() {
        tools().extensions().forEach(each -> each.useEndpoints(lines.etcdEndpoints()));
        synchronized (state) {
            state.apply(new Event.VariablesChanged(EnvFile.text(this)));
        }
    }

    private void observed(List<ComponentEntry> entries) {
        state.apply(new Event.Observed(entries, control.faults()));
    }

    private void awaitReady() {
        for (Extension extension : tools().extensions()) {
            if (extension.finishStart(this, stop)) {
                return;
            }
        }
        boolean waits = spec.host() != Host.PROGRAM && isExisting();
        if (readyWait()
                .await(launched, stop, progress, waits ? this::stalled : ReadyWait.failWith(""))) {
            finishStart();
        }
    }

    private void stalled(Stall causes) {
        directory.finishStart(false);
        state.apply(new Event.Stalled(causes.text(), Detached.logBytes(dataDir())));
        plan.onStall().accept(causes);
        announced();
    }

    private void finishStart() {
        components.ready();
        // A temporary control plane makes the key only when its kubeconfig is asked for, so
        // that it doesn't take CPU time from the first test.
        if (!spec.temporary()) {
            administratorKey.replace();
        }
        if (staticPods != null) {
            staticPods.awaitMirrors(stop);
        }
        if (!spec.components().apiOnly()
                && !FirstWrites.await(starter.running(), lines, isExisting(), stop)
                && !isExisting()) {
            progress.notice(
                    "Warning: the controllers haven't finished their first writes; see `jarnetes logs kube-controller-manager`");
        }
        // A test's first snapshot needs all controllers.
        if (spec.temporary()) {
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
        directory.finishStart(true);
        state.require(new Event.BecameReady());
        heapRecord.start();
        wasReady.complete(null);
    }

    /** Lets {@code up --detach} return, because all that the user must read has been printed. */
    public void announced() {
        state.apply(new Event.Announced());
    }

    private String answer(String question) {
        return tools().extensions().stream()
                .flatMap(each -> each.answer(question).stream())
                .findFirst()
                .orElseThrow(
                        () -> new UserException("this control plane has no answer to " + question));
    }

    private void restore(String staged) {
        progress.notice("restarting on a restored snapshot");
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
        if (!readyWait().await(launched, over, StartProgress.silent(), onStall)) {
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
        SpareNodes.notice(lines, pki(), plan.from() != null).ifPresent(progress::notice);
    }

    /** Completes {@link #failed}, which ends a start too. */
    void fail(String why) {
        components.failed().complete(new Failure(Failure.Kind.OTHER, why));
    }

    /** Ends the components at once, because they would write into deleted files. */
    void abandon(String why) {
        members.killAll();
        // Containers would outlast the process, so they need an orderly stop.
        if (spec.workers().containers() == 0) {
            plan.onGone().accept(why);
        }
        fail(why);
        components.close();
    }

    /** Completes when the control plane can't go on. */
    public CompletableFuture<String> failed() {
        return components.failed().thenApply(Failure::text);
    }

    /** When the components were last started all together. */
    public Instant launched() {
        return launched;
    }

    public ReadyWait readyWait() {
        return new ReadyWait(directory, lines, credentials, components, tools().diagnoser());
    }

    /** The specification, with what the data directory has kept. */
    public ClusterSpec spec() {
        return spec;
    }

    public CommandLines lines() {
        return lines;
    }

    public Control control() {
        return control;
    }

    public ProgramStarter programs() {
        return starter;
    }

    /** Null unless the cluster has static Pods. */
    public @Nullable StaticPods staticPods() {
        return staticPods;
    }

    public ServerTime time() {
        return time;
    }

    public StartProgress progress() {
        return progress;
    }

    public Path kubeconfig() {
        administratorKey.replace();
        return pki().kubeconfig("admin");
    }

    public PkiDirectory pki() {
        return credentials.pki();
    }

    public Path dataDir() {
        return directory.path();
    }

    StartPlan.Tools tools() {
        return plan.tools();
    }

    Policy policy() {
        return tools().policy();
    }

    @Override
    public synchronized void close() {
        if (state.current().phase() == Phase.STOPPED) {
            return;
        }
        Failure error = stop.isDone() ? null : components.failed().getNow(null);
        try (directory) {
            stopSteps();
            directory.finishStart(false);
            if (!directory.isTakenOver()) {
                workers.close(progress);
            }
            state.apply(new Event.Ended(error, Detached.logBytes(dataDir())));
        }
    }

    private void stopSteps() {
        state.apply(new Event.StopBegan());
        steps.stop();
    }
}
