package io.jarnetes.node;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.PodContainer.Role;
import io.jarnetes.kubemodel.simulated.Probe;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.kubemodel.simulated.Script;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Starts, ends and restarts one container in one step, with a kubelet's reasons and events. */
final class ContainerLifecycle {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /** After a run of this length, a container's earlier crashes no longer count. */
    private static final Duration STABLE = Duration.ofMinutes(10);

    /** How long ErrImagePull is shown before ImagePullBackOff. */
    private static final Duration FAILED_PULL = Duration.ofSeconds(2);

    /** What all containers of a pod share in a step. */
    record Context(
            Simulation simulation,
            Instant now,
            PodMemory memory,
            References references,
            PodEvents events) {

        boolean checks() {
            return simulation.checks();
        }
    }

    private final PodContainer container;
    private final ContainerReport report;
    private final RunTime runTime;
    private final Context context;
    private final PodMemory memory;
    private final PodEvents events;

    ContainerLifecycle(PodContainer container, Context context) {
        this.container = container;
        this.report = new ContainerReport(container, context.now());
        this.runTime = new RunTime(container, context.checks());
        this.context = context;
        this.memory = context.memory();
        this.events = context.events();
    }

    PodContainer container() {
        return container;
    }

    ContainerReport report() {
        return report;
    }

    RunTime runTime() {
        return runTime;
    }

    /** Whether it has ended, and won't start again. */
    boolean done() {
        return report.terminated() && !container.restartsAfter(report.exitCode());
    }

    /** Whether it has ended in a way that makes all containers of the pod start again. */
    boolean restartsAll() {
        return report.terminated()
                && container.ruleFor(report.exitCode()).equals("RestartAllContainers");
    }

    /**
     * Lets the container run on, or starts it if that is due.
     *
     * @param resizes whether the node grants the resources that the pod asks for now
     */
    void advance(boolean resizes) {
        if (!context.checks()
                && container.pod().running()
                && !report.running()
                && !container.status().isMissingNode()) {
            // Only a test can have written this, to see what its controller does.
            return;
        }
        boolean replaced = report.running() && stopsForChange(resizes);
        if (report.running()) {
            replaced = runOn();
        } else if (resizes && report.hasRun() && !done()) {
            report.resources();
        }
        // Only a back-off or a run that takes time ends this loop.
        while ((replaced || !report.running() && !done() && !restartsAll()) && start()) {
            replaced = runOn();
        }
    }

    /** Returns whether the container was killed to start again, whatever its exit code. */
    private boolean runOn() {
        JsonNode startedAt = Trees.at(report.tree(), "state", "running", "startedAt");
        Duration elapsed = memory.since("start " + report.id(), ago(startedAt));
        if (runTime.hookFails("postStart")) {
            events.warning(container, "FailedPostStartHook", "PostStartHook failed");
            stop("FailedPostStartHook", runTime.stoppedCode());
            return false;
        }
        Probes probes = new Probes(container, report, context);
        Duration life = runTime.life();
        Probe fatal = probes.fatal(life).orElse(null);
        if (fatal != null || memory.waits(elapsed, life)) {
            probes.run(elapsed);
            return fatal != null && !memory.waits(elapsed, probes.decided(fatal)) && kill(fatal);
        }
        exit(runTime.exitCode());
        if (runTime.failsAsNotRun()) {
            String message = NotRun.failure(runTime, context.simulation());
            report.explainEnd(NotRun.REASON, message);
            events.warning(container, NotRun.REASON, message);
        }
        return false;
    }

    /** Returns whether the container has ended, and is to start again. */
    private boolean kill(Probe failed) {
        boolean restarts = container.restartsAfter(RunTime.KILLED);
        String why =
                container.role() == Role.SIDECAR
                        ? "Init container %s failed %s probe"
                        : "Container %s failed %s probe" + (restarts ? ", will be restarted" : "");
        stopAfterHook(why.formatted(container.name(), failed.kind().word()), failed.grace());
        return restarts && !report.running() && !restartsAll();
    }

    /** Ends the run once its preStop hook or the grace period is over. */
    private void stopAfterHook(String message, Duration grace) {
        announceStop(message);
        Duration elapsed = memory.since("preStop " + report.id(), Duration.ZERO);
        Duration hook = runTime.timeOfHook("preStop");
        if (!memory.waits(elapsed, hook.compareTo(grace) < 0 ? hook : grace)) {
            exit(runTime.stoppedCode());
        }
    }

    private void exit(int code) {
        if (memory.since("start " + report.id(), Duration.ZERO).compareTo(STABLE) > 0) {
            memory.pause(container, Duration.ZERO);
        }
        report.exit(code);
        memory.since("end " + report.id(), Duration.ZERO);
    }

    /** For times before this node's start. Only they depend on how the clock is set. */
    private Duration ago(JsonNode time) {
        Instant then = KubeObject.time(time).orElse(context.now());
        return RunTime.longer(Duration.between(then, context.now()), Duration.ZERO);
    }

    /** Whether the container has just been stopped, to start again whatever its restart policy. */
    private boolean stopsForChange(boolean resizes) {
        boolean newImage =
                context.checks()
                        && container.role() != Role.INIT
                        && !Trees.text(report.tree(), "image").equals(container.spec().image());
        String why =
                !newImage
                        ? "Container %s resize requires restart"
                        : container.role() == Role.SIDECAR
                                ? "Init container %s definition changed"
                                : "Container %s definition changed, will be restarted";
        if (newImage || resizes && PodResize.needsRestart(container)) {
            stopAfterHook(why.formatted(container.name()), container.gracePeriod());
            if (report.running()) {
                return false;
            }
        }
        if (resizes) {
            report.resources();
        }
        return !report.running();
    }

    /** Records once that the running container is being stopped. */
    void announceStop(String message) {
        if (report.running() && memory.isNew("stop " + report.id(), Script.FOREVER)) {
            events.normal(container, "Killing", message);
            if (runTime.hookFails("preStop")) {
                events.warning(container, "FailedPreStopHook", "PreStopHook failed");
            }
        }
    }

    void stop(String message, int code) {
        announceStop(message);
        if (report.running()) {
            exit(code);
        }
    }

    private boolean start() {
        if (backsOff() || lacksImage() || isMisconfigured()) {
            return false;
        }
        Duration hook = runTime.timeOfHook("postStart");
        if (hook.isPositive()
                && memory.waits(
                        memory.since("postStart " + container.name() + report.id(), Duration.ZERO),
                        hook)) {
            report.create();
            return false;
        }
        if (context.checks() && report.hasRun()) {
            long seconds = memory.pause(container).toSeconds() * 2;
            memory.pause(
                    container,
                    Duration.ofSeconds(
                            Math.clamp(
                                    seconds, FIRST_PAUSE.toSeconds(), LONGEST_PAUSE.toSeconds())));
        }
        report.run();
        memory.since("start " + report.id(), Duration.ZERO);
        events.pulled(container);
        events.started(container, NotRun.of(container, runTime, context.simulation()));
        return true;
    }

    private boolean backsOff() {
        Duration pause = memory.pause(container);
        if (pause.isZero()
                || !memory.waits(
                        memory.since("end " + report.id(), ago(report.end().path("finishedAt"))),
                        pause)) {
            return false;
        }
        String name = container.name();
        report.await(
                "CrashLoopBackOff",
                "back-off %s restarting failed container=%s pod=%s"
                        .formatted(GoDuration.format(pause), name, container.podText()));
        if (memory.isNew("back-off " + report.id(), Script.FOREVER)) {
            events.warning(
                    container,
                    "BackOff",
                    "Back-off restarting failed container %s in pod %s"
                            .formatted(name, container.podText()));
        }
        return true;
    }

    private boolean lacksImage() {
        String image = container.spec().image();
        Optional<String> invalid = context.checks() ? Images.invalid(image) : Optional.empty();
        if (invalid.isPresent()) {
            refuseImage("InspectFailed", "InvalidImageName", invalid.get());
            return true;
        }
        // Without checks, a container that has started once ignores its image.
        String why = !context.checks() && report.hasRun() ? null : pullFailure(image);
        if (why == null) {
            return false;
        }
        String quoted = GoQuote.of(image);
        if (context.checks() && container.spec().imagePullPolicy().equals("Never")) {
            refuseImage(
                    "ErrImageNeverPull",
                    "ErrImageNeverPull",
                    "Container image " + quoted + " is not present with pull policy of Never");
            return true;
        }
        if (events.isNews(container, image)) {
            events.normal(container, "Pulling", "Pulling image " + quoted);
            events.warning(container, "Failed", "Failed to pull image " + quoted + ": " + why);
            events.warning(container, "Failed", "Error: ErrImagePull");
            nameMissingPullSecrets();
        }
        Duration elapsed = memory.since("pull " + container.name() + " " + image, Duration.ZERO);
        if (context.checks() && memory.waits(elapsed, FAILED_PULL)) {
            fail("ErrImagePull", why);
            return true;
        }
        String backOff = "Back-off pulling image " + quoted;
        if (events.isNews(container, backOff)) {
            events.normal(container, "BackOff", backOff);
            events.warning(container, "Failed", "Error: ImagePullBackOff");
        }
        fail("ImagePullBackOff", backOff);
        return true;
    }

    private void nameMissingPullSecrets() {
        List<String> secrets = context.references().missingPullSecrets();
        if (!secrets.isEmpty()) {
            events.warning(
                    null,
                    "FailedToRetrieveImagePullSecret",
                    "Unable to retrieve some image pull secrets (%s); attempting to pull the image may not succeed."
                            .formatted(String.join(", ", secrets)));
        }
    }

    private @Nullable String pullFailure(String image) {
        MissingImages images = context.simulation().images();
        String text = "failed to pull and unpack image %s: %s (simulated by --missing-images)";
        if (images.isAbsent(image)) {
            return text.formatted(GoQuote.of(Images.withTag(image)), "not found");
        }
        if (images.isPrivate(image) && !context.references().mayPull(image)) {
            memory.retry("pull " + image);
            return text.formatted(GoQuote.of(Images.withTag(image)), "pull access denied");
        }
        return Images.isMissing(image) ? "simulated nodes have no images with this tag" : null;
    }

    private void refuseImage(String event, String reason, String message) {
        if (events.isNews(container, message)) {
            events.warning(container, event, message);
            events.warning(container, "Failed", "Error: " + reason);
        }
        fail(reason, message);
    }

    private boolean isMisconfigured() {
        String fault =
                context.checks()
                        ? context.references()
                                .configFailure(container)
                                .or(this::rootUser)
                                .orElse(null)
                        : null;
        if (fault == null) {
            return false;
        }
        if (events.isNews(container, fault)) {
            events.pulled(container);
            events.warning(container, "Failed", "Error: " + fault);
        }
        memory.retry(fault);
        fail("CreateContainerConfigError", fault);
        return true;
    }

    private Optional<String> rootUser() {
        return container.security("runAsNonRoot").asBoolean(false)
                        && container.security("runAsUser").asLong(-1) == 0
                ? Optional.of(
                        "container's runAsUser breaks non-root policy (pod: %s, container: %s)"
                                .formatted(GoQuote.of(container.podText()), container.name()))
                : Optional.empty();
    }

    /** A container that was stopped for a change gets one attempt, unless its policy has more. */
    private void fail(String reason, String message) {
        if (!done()) {
            report.await(reason, message);
        }
    }
}
