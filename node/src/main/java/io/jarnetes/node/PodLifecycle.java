package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.PodContainer.Role;
import io.jarnetes.kubemodel.simulated.RunTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides the next state of a pod on a simulated node. Its only I/O is the lookup that it is given.
 * Whatever takes no time happens in one step, so most pods cost one write.
 */
final class PodLifecycle {

    /** The time between SIGTERM and the end of a simulated container. */
    static final long TERMINATION_MILLIS = 200;

    private static final String RESIZE_PENDING = "PodResizePending";

    /** When to try again a resize that didn't fit. */
    private static final Duration RESIZE_AGAIN = Duration.ofSeconds(10);

    private static final int MAX_HOST_NAME_LENGTH = 64;

    /**
     * The next step.
     *
     * @param status the status to write; null if it hasn't changed
     * @param remove whether to remove the pod for good after that
     */
    record Step(@Nullable ObjectNode status, List<PodEvents.Event> events, boolean remove) {}

    /**
     * What the node has for the pod.
     *
     * @param refusal why the node can't grant the resources that the pod requests now; null if it
     *     can
     */
    record Host(
            String nodeAddress,
            String podAddress,
            Simulation simulation,
            References.Lookup lookup,
            @Nullable String refusal) {}

    private final Pod pod;
    private final Host host;
    private final PodMemory memory;
    private final Instant now;
    private final ObjectNode status;
    private final PodEvents events;
    private final References references;
    private final PodConditions conditions;
    private final List<ContainerLifecycle> containers = new ArrayList<>();
    private boolean sandbox;

    private PodLifecycle(Pod pod, Host host, PodMemory memory, Instant now) {
        this.pod = pod;
        this.host = host;
        this.memory = memory;
        this.now = now;
        this.status = pod.copyOfStatus();
        this.events = new PodEvents(memory);
        this.references = new References(pod, host.lookup());
        this.conditions = new PodConditions(pod, status, now);
        this.sandbox = pod.running() || pod.conditionTrue(PodConditions.SANDBOX);
        var context =
                new ContainerLifecycle.Context(host.simulation(), now, memory, references, events);
        PodContainer.all(pod)
                .forEach(each -> containers.add(new ContainerLifecycle(each, context)));
    }

    /**
     * @param memory is changed, and says afterwards when the next step is due
     */
    static Step step(Pod pod, Host host, PodMemory memory, Instant now) {
        return pod.finished()
                ? new Step(null, List.of(), pod.deleting())
                : new PodLifecycle(pod, host, memory, now).step();
    }

    private Step step() {
        if (pod.deleting() && isStopping()) {
            return new Step(null, events.all(), false);
        }
        String phase = pod.deleting() ? end(RunTime::stoppedCode) : isOverdue() ? overdue() : run();
        report(phase);
        return new Step(
                Trees.same(status, pod.status()) ? null : status, events.all(), pod.deleting());
    }

    /** The preStop hooks run side by side, but not beyond the grace period. */
    private boolean isStopping() {
        Duration hooks = Duration.ZERO;
        for (ContainerLifecycle each : containers) {
            each.announceStop(stopping(each));
            if (each.report().running()) {
                hooks = RunTime.longer(hooks, each.runTime().timeOfHook("preStop"));
            }
        }
        Long grace = pod.deletionGracePeriodSeconds();
        Duration length = hooks.plusMillis(TERMINATION_MILLIS);
        if (grace != null && grace <= length.toSeconds()) {
            length = Duration.ofSeconds(grace);
        }
        return memory.waits(memory.since("deletion", Duration.ZERO), length);
    }

    private static String stopping(ContainerLifecycle container) {
        return "Stopping container " + container.container().name();
    }

    private boolean isOverdue() {
        Long seconds = pod.activeDeadlineSeconds();
        return seconds != null
                && !memory.waits(
                        Duration.between(pod.startTime().orElse(now), now),
                        Duration.ofSeconds(seconds));
    }

    private String overdue() {
        String message = "Pod was active on the node longer than the specified deadline";
        status.put("reason", "DeadlineExceeded").put("message", message);
        events.normal(null, "DeadlineExceeded", message);
        end(any -> RunTime.KILLED);
        return "Failed";
    }

    /** Returns the phase, like the next two. */
    private String run() {
        sandbox = sandbox || setsUpSandbox();
        if (!sandbox) {
            return "Pending";
        }
        boolean resizes = host.refusal() == null;
        if (resizes) {
            PodResize.grant(pod, status);
        }
        boolean mainRuns = with(Role.MAIN).anyMatch(each -> !each.report().waiting());
        boolean blocked = false;
        for (ContainerLifecycle each : containers) {
            Role role = each.container().role();
            if (!blocked || role == Role.EPHEMERAL || each.report().running()) {
                each.advance(resizes);
            }
            blocked |= role == Role.INIT && !isInitialized(each);
            // A sidecar that crashes later doesn't hold up the others.
            blocked |= role == Role.SIDECAR && !isInitialized(each) && !mainRuns;
        }
        if (containers.stream().anyMatch(ContainerLifecycle::restartsAll)) {
            restartAll();
        } else if (with(Role.MAIN).allMatch(ContainerLifecycle::done)
                || with(Role.INIT).anyMatch(each -> each.done() && !isInitialized(each))) {
            return end(RunTime::stoppedCode);
        }
        return pod.running() || with(Role.MAIN).allMatch(each -> each.report().hasRun())
                ? "Running"
                : "Pending";
    }

    private String end(ToIntFunction<RunTime> code) {
        boolean initialized = uninitialized().isEmpty();
        for (ContainerLifecycle each : containers) {
            ContainerReport report = each.report();
            each.stop(stopping(each), code.applyAsInt(each.runTime()));
            if (report.waiting() && (initialized || report.hasRun())) {
                report.abandon();
            }
        }
        return with(Role.MAIN)
                        .allMatch(
                                each -> each.report().terminated() && each.report().exitCode() == 0)
                ? "Succeeded"
                : "Failed";
    }

    /** The next step starts them again, beginning with the init containers. */
    private void restartAll() {
        for (ContainerLifecycle each : containers) {
            if (each.container().role() != Role.EPHEMERAL && each.report().hasRun()) {
                each.stop(stopping(each), RunTime.KILLED);
                each.report()
                        .await(
                                "RestartingAllContainers",
                                "The container is removed because RestartAllContainers in place");
            }
        }
    }

    private boolean setsUpSandbox() {
        if (!host.simulation().checks()) {
            return true;
        }
        List<String> failures =
                references.mountFailures(
                        containers.stream().map(ContainerLifecycle::container).toList());
        for (String failure : failures) {
            fail("FailedMount", failure);
            memory.retry(failure);
        }
        return failures.isEmpty() && !lacksDevices() && !hasTooLongHostName();
    }

    private boolean lacksDevices() {
        String why = references.deviceFailure().orElse(null);
        if (why != null) {
            fail(
                    "FailedPrepareDynamicResources",
                    "Failed to prepare dynamic resources: prepare dynamic resources: " + why);
            memory.retry(why);
        }
        return why != null;
    }

    private boolean hasTooLongHostName() {
        if (!pod.flag("spec", "setHostnameAsFQDN")
                || pod.subdomain().isEmpty()
                || pod.hostNetwork()) {
            return false;
        }
        String name =
                "%s.%s.%s.svc.cluster.local"
                        .formatted(
                                pod.hostname().isEmpty() ? pod.name() : pod.hostname(),
                                pod.subdomain(),
                                pod.namespace());
        if (name.length() <= MAX_HOST_NAME_LENGTH) {
            return false;
        }
        fail(
                "FailedCreatePodSandBox",
                ("Failed to create pod sandbox: failed to construct FQDN from pod hostname and cluster"
                                + " domain, FQDN %s is too long (%d characters is the max, %d characters requested)")
                        .formatted(name, MAX_HOST_NAME_LENGTH, name.length()));
        return true;
    }

    private void fail(String reason, String message) {
        if (events.isNews(null, message)) {
            events.warning(null, reason, message);
        }
    }

    private Stream<ContainerLifecycle> with(Role role) {
        return containers.stream().filter(each -> each.container().role() == role);
    }

    private List<String> names(Predicate<ContainerLifecycle> which) {
        return containers.stream().filter(which).map(each -> each.container().name()).toList();
    }

    private static boolean isInitialized(ContainerLifecycle container) {
        ContainerReport report = container.report();
        return switch (container.container().role()) {
            case INIT -> report.terminated() && report.exitCode() == 0;
            case SIDECAR -> report.started();
            case MAIN, EPHEMERAL -> true;
        };
    }

    /** The init containers that the main containers wait for. */
    private List<String> uninitialized() {
        return with(Role.MAIN).anyMatch(each -> each.report().hasRun())
                ? List.of()
                : names(each -> !isInitialized(each));
    }

    private void report(String phase) {
        status.put("phase", phase);
        status.putIfAbsent("startTime", Json.tree(KubeObject.time(now)));
        address("hostIP", host.nodeAddress());
        if (sandbox || pod.hostNetwork()) {
            address("podIP", pod.hostNetwork() ? host.nodeAddress() : host.podAddress());
        }
        Stream.of(Role.values()).forEach(role -> status.remove(role.statusField()));
        for (ContainerLifecycle each : containers) {
            status.withArrayProperty(each.container().role().statusField())
                    .add(each.report().tree());
        }
        reportResize(phase.equals("Running") || phase.equals("Pending"));
        conditions.all(
                phase,
                sandbox,
                uninitialized(),
                names(each ->
                        List.of(Role.MAIN, Role.SIDECAR).contains(each.container().role())
                                && !each.report().ready()));
    }

    private void address(String field, String address) {
        status.put(field, address);
        status.set(field + "s", Trees.array().add(Json.of("ip", address)));
    }

    private void reportResize(boolean active) {
        String refusal = active ? host.refusal() : null;
        if (refusal == null) {
            conditions.remove(RESIZE_PENDING);
        } else {
            conditions.set(RESIZE_PENDING, true, "Deferred", refusal);
            memory.waits(Duration.ZERO, RESIZE_AGAIN);
        }
        if (active
                && PodResize.isWanted(pod)
                && events.isNews(null, "resize " + pod.generation() + " " + refusal)) {
            events.resized(pod, refusal);
        }
    }
}
