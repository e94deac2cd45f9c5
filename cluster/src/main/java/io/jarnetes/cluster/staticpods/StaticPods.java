package io.jarnetes.cluster.staticpods;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.CommandLines.Line;
import io.jarnetes.cluster.components.Component;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.ManifestReview;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.manifests.RealNode;
import io.jarnetes.cluster.members.MemberStarts;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.cluster.timeout.StopSignal;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.node.ContainerRun;
import io.jarnetes.node.ControlPlaneNode;
import io.jarnetes.node.StaticPod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Does a kubelet's work for the manifests of one running control plane. */
public final class StaticPods implements ControlPlaneNode.Source, AutoCloseable {

    private static final Duration POLL_PERIOD = Duration.ofMillis(250);
    private static final Duration PROBE_PERIOD = Duration.ofMillis(500);
    private static final Duration PROBE_PERIOD_WHEN_READY = Duration.ofSeconds(10);
    private static final Duration MIRROR_LIMIT = Duration.ofSeconds(20);

    /** Starts a component in the usual way, after passing its program through {@code wrap}. */
    public interface Starter {
        Component start(Line line, UnaryOperator<Program> wrap);
    }

    /**
     * @param run the container's latest run; null for a simulated Pod
     */
    private record Active(Manifest manifest, StaticPod pod, @Nullable ContainerRun run) {

        boolean runs() {
            return run != null && run.isRunning();
        }

        boolean needsProbe() {
            return run != null && run.isRunning() && !run.passedLastProbe();
        }
    }

    private final Manifests manifests;
    private final Policy policy;
    private final CommandLines lines;
    private final Components components;
    private final ServerTime time;
    private final Consumer<String> notices;
    private final MemberStarts starts;
    private final Joins joins;
    private final Problems warnings;
    private final StopSignal signal = new StopSignal();
    private final Object pollLock = new Object();
    private final AtomicLong polls = new AtomicLong();
    private final Map<String, Active> active = new ConcurrentHashMap<>();

    /**
     * For each component that was launched, the Pod that was last applied; an empty object if it
     * had no valid manifest.
     */
    private final Map<String, ObjectNode> applied = new HashMap<>();

    private List<Manifest> files = List.of();
    private List<Manifest> reviewed = List.of();

    /** Whether the latest poll found other files than the one before, and so applied nothing. */
    private boolean filesChanging;

    /** The number of the last poll that has ended without having to wait for changing files. */
    private volatile long lastSteadyPoll;

    private long probedNanos;
    private boolean hasUnconfirmedEdits;
    private boolean followsEdits = true;
    private volatile List<StaticPod> settled = List.of();

    public StaticPods(
            Manifests manifests,
            Policy policy,
            CommandLines lines,
            Components components,
            MemberStarts starts,
            ServerTime time,
            Consumer<String> notices) {
        this.manifests = manifests;
        this.policy = policy;
        this.lines = lines;
        this.components = components;
        this.time = time;
        this.notices = notices;
        this.starts = starts;
        this.joins = new Joins(starts, new Problems(this::notice));
        this.warnings = new Problems(notices);
    }

    /**
     * Starts a component, from its manifest if it is a static Pod.
     *
     * @throws UserException if it needs a manifest and has no valid one
     */
    public Component launch(Line line, Starter starter) {
        if (!line.hasManifest()) {
            return starter.start(line, program -> program);
        }
        Active next = next(line);
        ContainerRun run = Objects.requireNonNull(next.run());
        Optional<Failure> refusal =
                ManifestRules.refusal(manifests, next.manifest(), line.program(), lines, policy);
        if (refusal.isPresent()) {
            Program refused =
                    new Contained(new Contained.Refused(line.program(), refusal.get()), run);
            return Component.start(line, refused, DataDirectory.logs(manifests.dir()), time);
        }
        try {
            return starter.start(
                    line.with(manifests.args(next.manifest())),
                    program -> new Contained(program, run));
        } catch (UserException e) {
            run.fail(Sentence.of(e));
            throw e;
        }
    }

    private synchronized Active next(Line line) {
        String name = line.component();
        ManifestWriter writer = new ManifestWriter(manifests);
        // Read first, so that a manifest which appears during a failed update counts as a change.
        ObjectNode before = podOf(manifests.find(name).orElse(null));
        Manifest manifest;
        try {
            manifest = writer.update(name, line.program(), line.args());
        } catch (UserException e) {
            applied.put(name, before);
            active.remove(name);
            throw e;
        }
        applied.put(name, manifest.pod());
        if (!active.containsKey(name) && policy.explains()) {
            writer.describeOverrides(manifest).ifPresent(notices);
        }
        return activate(manifest);
    }

    private static ObjectNode podOf(@Nullable Manifest manifest) {
        return manifest == null ? Trees.object() : manifest.pod();
    }

    /** A changed manifest is a new Pod, without the restarts and logs of the old one. */
    private Active activate(Manifest manifest) {
        Active before = active.get(manifest.key());
        StaticPod pod =
                before != null && before.manifest().pod().equals(manifest.pod())
                        ? before.pod()
                        : new StaticPod(
                                manifest.running(),
                                new ManifestReview(manifests).warnings(manifest),
                                time.clock());
        Active now = new Active(manifest, pod, manifest.isComponent() ? pod.start() : null);
        active.put(manifest.key(), now);
        return now;
    }

    /** Whether a component's failure may come from the user's work on its manifest. */
    public boolean isEdited(String name) {
        Active now = active.get(name);
        return now == null
                || hasCopies(name, manifests.files())
                || !new ManifestReview(manifests).recentEdits(now.manifest()).isEmpty();
    }

    /** Starts watching the manifests. Call it once all components have been started. */
    public void watch() {
        repeat("manifests", POLL_PERIOD, this::poll);
        repeat("probes", PROBE_PERIOD, this::probe);
    }

    private void poll() {
        synchronized (pollLock) {
            // A poll counts even if it failed, or an unreadable folder would block waiters.
            long previous = polls.getAndIncrement();
            if (!filesChanging) {
                lastSteadyPoll = previous;
            }
            filesChanging = false;
            apply(changes());
            joins.offer(unusedMemberManifests());
        }
    }

    /**
     * Applies the edits that are on disk now. Unlike {@link #awaitEdits}, this leaves an editor no
     * time to finish saving, so the caller must know that nobody is writing a manifest.
     */
    public void applyEdits() {
        synchronized (pollLock) {
            do {
                poll();
            } while (filesChanging);
        }
    }

    /** Waits until the edits that are on disk now have been applied. */
    public void awaitEdits() {
        // No fixed number of polls is enough: a later edit of any file puts off the earlier ones.
        long started = polls.get();
        while (lastSteadyPoll <= started) {
            if (!signal.pause(POLL_PERIOD.dividedBy(10))) {
                return;
            }
        }
    }

    /** While this is off, an edit restarts nothing, and no manifest is saved as healthy. */
    public synchronized void followEdits(boolean on) {
        followsEdits = on;
    }

    private void repeat(String name, Duration period, Runnable work) {
        Thread.ofPlatform()
                .name(name)
                .daemon()
                .start(() -> {
                    Problems failures = new Problems(this::notice);
                    while (signal.pause(period)) {
                        try {
                            work.run();
                            failures.found(List.of());
                        } catch (RuntimeException e) {
                            failures.found(List.of(name + ": " + Sentence.of(e)));
                        }
                    }
                });
    }

    /** The components whose manifests have changed, and whether each has a valid one now. */
    private synchronized Map<String, Boolean> changes() {
        List<Manifest> before = files;
        files = manifests.files();
        // Wait until two polls agree: an editor may empty or rename a file while saving it.
        filesChanging = !files.equals(before);
        if (!followsEdits || filesChanging || signal.isStopped()) {
            return Map.of();
        }
        forgetRemovedMembers();
        Map<String, Manifest> chosen = Manifests.chosen(files);
        List<Manifest> earlier = reviewed;
        if (!files.equals(reviewed)) {
            reviewed = files;
            List<String> problems =
                    new ArrayList<>(
                            new ManifestReview(manifests).warnings(files, applied.keySet()));
            applied.keySet().stream()
                    .filter(name -> podOf(chosen.get(name)).isEmpty())
                    .forEach(name -> problems.add(manifests.whyUnusable(name)));
            warnings.found(problems);
            chosen.values().stream()
                    .filter(each -> each.isValid() && !each.isComponent())
                    .forEach(this::activate);
        }
        active.keySet().removeIf(key -> podOf(chosen.get(key)).isEmpty());
        Map<String, Boolean> changes = new HashMap<>();
        applied.forEach((name, pod) -> {
            if (!pod.equals(podOf(chosen.get(name)))
                    || hasCopies(name, earlier) != hasCopies(name, files)) {
                changes.put(name, !podOf(chosen.get(name)).isEmpty());
            }
        });
        applied.replaceAll((name, pod) -> changes.getOrDefault(name, true) ? pod : Trees.object());
        return changes;
    }

    private static boolean hasCopies(String component, List<Manifest> files) {
        Manifest manifest = Manifests.chosen(files).get(component);
        return manifest != null
                && manifest.isValid()
                && !RealNode.copies(manifest, files).isEmpty();
    }

    private void forgetRemovedMembers() {
        for (MemberSlot slot : lines.ports().members()) {
            if (!slot.isMember()) {
                applied.remove(slot.name());
                active.remove(slot.name());
                manifests.forget(slot.name());
            }
        }
    }

    /** The manifests of etcd from which no member was launched, once their files have settled. */
    private synchronized List<Manifest> unusedMemberManifests() {
        if (!followsEdits || !files.equals(reviewed)) {
            return List.of();
        }
        return Manifests.chosen(files).values().stream()
                .filter(each ->
                        each.isValid()
                                && MemberSlot.isName(each.key())
                                && !applied.containsKey(each.key()))
                .toList();
    }

    private void apply(Map<String, Boolean> changes) {
        Set<String> restarted = new HashSet<>();
        // Clients come first, because they need the servers to give up their leases.
        for (ComponentStatus status : components.statuses().reversed()) {
            String name = status.name();
            if (!changes.getOrDefault(name, true)) {
                components.stop(name);
            } else if (changes.containsKey(name)) {
                notice("starting " + name + " with its new manifest");
                restarted.add(name);
            } else if (!changes.isEmpty()
                    && (status.state() == State.FAILED || status.state() == State.WAITING)
                    && active.containsKey(name)) {
                // The change to another manifest may have fixed this component too.
                restarted.add(name);
            }
        }
        restarted.addAll(starts.outdatedBy(restarted));
        if (!restarted.isEmpty()) {
            components.restart(
                    components.statuses().stream()
                            .map(ComponentStatus::name)
                            .filter(restarted::contains)
                            .toList(),
                    () -> {});
        }
    }

    private void probe() {
        Map<String, Active> asked = Map.copyOf(active);
        if (!hasUnconfirmedEdits
                && asked.values().stream().noneMatch(Active::needsProbe)
                && System.nanoTime() - probedNanos < PROBE_PERIOD_WHEN_READY.toNanos()) {
            return;
        }
        probedNanos = System.nanoTime();
        boolean unconfirmed = false;
        try (Observer observer = Observer.of(manifests.dir())) {
            for (ComponentHealth row : new HealthCheck(observer).rows()) {
                Active each = asked.get(row.name());
                if (each != null && each.runs()) {
                    boolean works = row.healthy() && editsWork(each, observer);
                    unconfirmed |= !works;
                    probed(each, row, works);
                }
            }
        }
        hasUnconfirmedEdits = unconfirmed;
    }

    /**
     * A health check isn't enough to accept an edit: an API server can pass it and refuse all
     * writes, and a Lease may still be fresh from the run before the edit.
     */
    private boolean editsWork(Active pod, Observer observer) {
        Manifest manifest = pod.manifest();
        if (new ManifestReview(manifests).recentEdits(manifest).isEmpty()) {
            return true;
        }
        if (manifest.lacksEncryption() && !observer.get(ApiProbe.READS_SECRETS).ok()) {
            return false;
        }
        Instant started = Objects.requireNonNull(pod.run()).started();
        List<String> leases =
                LeaderLease.COMPONENTS.stream()
                        .filter(name -> List.of(name, "kube-apiserver").contains(manifest.key()))
                        .filter(observer.options().components()::holdsLease)
                        .toList();
        return leases.isEmpty()
                || leases.stream().anyMatch(name -> observer.isRenewed(name, started));
    }

    private synchronized void probed(Active each, ComponentHealth row, boolean works) {
        if (works && followsEdits && !signal.isStopped()) {
            manifests.keep(each.manifest());
        }
        // kubeadm's probes don't ask whether a component has its Lease.
        Objects.requireNonNull(each.run())
                .probed(row.healthy() || row.state() == Health.LEASE_AWAITED);
    }

    /**
     * Waits until the mirror Pods are Ready. The cluster works without them, so a time-out isn't an
     * error.
     */
    public void awaitMirrors(CompletableFuture<Void> stop) {
        ProgressTimeout timeout = new ProgressTimeout(MIRROR_LIMIT);
        while (active.values().stream()
                .anyMatch(each -> each.runs() && !settled.contains(each.pod()))) {
            if (stop.isDone() || timeout.exhausted() || !signal.pause(POLL_PERIOD.dividedBy(10))) {
                return;
            }
        }
    }

    @Override
    public List<StaticPod> pods() {
        return active.values().stream().map(Active::pod).toList();
    }

    @Override
    public void settled(List<StaticPod> pods) {
        settled = pods;
    }

    @Override
    public void notice(String sentence) {
        if (!signal.isStopped()) {
            notices.accept(sentence);
        }
    }

    @Override
    public synchronized void close() {
        signal.stop();
    }
}
