package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides the next state of a pod on a simulated node; pure. The package's documentation has the
 * rules.
 */
final class PodLifecycle {

    /** The longest time between a deletion and the end of a simulated pod. */
    static final long TERMINATION_MILLIS = 200;

    /** The exit code of a process that SIGKILL ended. */
    private static final int KILLED = 137;

    private static final String RESIZE_PENDING = "PodResizePending";

    /** When to try again a resize that didn't fit. */
    private static final Duration RESIZE_AGAIN = Duration.ofSeconds(10);

    private static final String EPHEMERAL = "ephemeralContainerStatuses";

    /**
     * The next step.
     *
     * @param status the status to write; null if it hasn't changed
     * @param started whether the containers start with this status
     * @param remove whether to remove the pod for good after that
     * @param again when to decide again; null to wait for the next change
     */
    record Step(
            @Nullable ObjectNode status,
            boolean started,
            boolean remove,
            @Nullable Duration again) {}

    /** The addresses of the node and of the pod on it. */
    record Host(String nodeAddress, String podAddress) {}

    /**
     * What the node knows of a pod besides its object.
     *
     * @param deletion when this node first saw that the pod is being deleted; null if it isn't
     * @param start when its containers started; null to use the time in the pod's status
     * @param refusal why the node can't grant the resources that the pod requests now; null if it
     *     can
     */
    record Seen(@Nullable Instant deletion, @Nullable Instant start, @Nullable String refusal) {}

    private final Pod pod;
    private final Host host;
    private final Seen seen;
    private final Instant now;
    private final PodConditions conditions;

    private PodLifecycle(Pod pod, Host host, Seen seen, Instant now) {
        this.pod = pod;
        this.host = host;
        this.seen = seen;
        this.now = now;
        this.conditions = new PodConditions(pod, now);
    }

    static Step step(Pod pod, Host host, Seen seen, Instant now) {
        return new PodLifecycle(pod, host, seen, now).step();
    }

    private Step step() {
        Instant deletionSeen = seen.deletion();
        boolean finished = pod.finished();
        if (deletionSeen != null) {
            return terminate(deletionSeen, finished);
        }
        if (finished) {
            return new Step(null, false, false, null);
        }
        if (MissingImages.holdUp(pod)) {
            return waitForImages();
        }
        if (!pod.running()) {
            return new Step(running(null), true, false, sooner(untilExit(now), untilDeadline()));
        }
        Duration deadline = untilDeadline();
        if (deadline != null && !deadline.isPositive()) {
            return new Step(overdue(), false, false, null);
        }
        Duration left = untilExit(startedAt());
        if (left == null || left.isPositive()) {
            // Readiness gates, resources and debugging containers may have changed.
            ObjectNode status = refreshed();
            return new Step(
                    Trees.same(status, pod.status()) ? null : status,
                    false,
                    false,
                    sooner(seen.refusal() == null ? left : sooner(left, RESIZE_AGAIN), deadline));
        }
        return exited();
    }

    private Step waitForImages() {
        Duration deadline = untilDeadline();
        if (deadline != null && !deadline.isPositive()) {
            return new Step(overdue(), false, false, null);
        }
        ObjectNode status = pod.copyOfStatus().put("phase", "Pending");
        addresses(status);
        status.putIfAbsent("startTime", Json.tree(KubeObject.time(now)));
        boolean initialized = pod.initContainers().stream().noneMatch(MissingImages::lacks);
        String reason = initialized ? "ContainerCreating" : "PodInitializing";
        if (!pod.initContainers().isEmpty()) {
            status.set(
                    "initContainerStatuses",
                    initialized
                            ? initStatuses()
                            : MissingImages.waiting(pod.initContainers(), reason));
        }
        status.set("containerStatuses", MissingImages.waiting(pod.containers(), reason));
        conditions.waiting(status, initialized);
        return new Step(Trees.same(status, pod.status()) ? null : status, false, false, deadline);
    }

    private static @Nullable Duration sooner(@Nullable Duration one, @Nullable Duration other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) < 0 ? one : other;
    }

    /** The time left of spec.activeDeadlineSeconds; null if there is no deadline. */
    private @Nullable Duration untilDeadline() {
        Long seconds = pod.activeDeadlineSeconds();
        return seconds == null
                ? null
                : Duration.between(now, pod.startTime().orElse(now).plusSeconds(seconds));
    }

    /** The status of a pod that exceeded its deadline, in a kubelet's words. */
    private ObjectNode overdue() {
        ObjectNode status = ended(KILLED);
        status.put("reason", "DeadlineExceeded");
        status.put("message", "Pod was active on the node longer than the specified deadline");
        return status;
    }

    private Step terminate(Instant seen, boolean finished) {
        if (finished) {
            return new Step(null, false, true, null);
        }
        Long grace = pod.deletionGracePeriodSeconds();
        Instant end =
                seen.plusMillis(
                        grace == null
                                ? TERMINATION_MILLIS
                                : Math.min(grace * 1000, TERMINATION_MILLIS));
        if (now.isBefore(end)) {
            return new Step(null, false, false, Duration.between(now, end));
        }
        boolean killed = MissingImages.holdUp(pod) || new RunTime(pod).isInterruptible();
        return new Step(ended(killed ? KILLED : 0), false, true, null);
    }

    private Step exited() {
        int code = new RunTime(pod).exitCode();
        String policy = pod.restartPolicy();
        if (policy.equals("Always") || policy.equals("OnFailure") && code != 0) {
            return new Step(running(code), true, false, sooner(untilExit(now), untilDeadline()));
        }
        return new Step(ended(code), false, false, null);
    }

    /** The time until the containers end; null if they keep running. */
    private @Nullable Duration untilExit(Instant started) {
        Duration life = new RunTime(pod).life();
        return life == null ? null : Duration.between(now, started.plus(life));
    }

    private Instant startedAt() {
        if (seen.start() != null) {
            return seen.start();
        }
        return pod.containerStatuses().stream()
                .findFirst()
                .flatMap(status -> KubeObject.time(status.startedAt()))
                .orElse(now);
    }

    /**
     * @param lastExit the exit code of the previous run; null for the first start
     */
    private ObjectNode running(@Nullable Integer lastExit) {
        ObjectNode status = pod.copyOfStatus();
        status.put("phase", "Running");
        addresses(status);
        status.putIfAbsent("startTime", Json.tree(KubeObject.time(now)));
        ArrayNode init = initStatuses();
        if (!init.isEmpty()) {
            status.set("initContainerStatuses", init);
        }
        status.set("containerStatuses", statuses(lastExit));
        debugging(status);
        conditions.all(status, true, "");
        return status;
    }

    private void addresses(ObjectNode status) {
        String address = pod.hostNetwork() ? host.nodeAddress() : host.podAddress();
        status.put("hostIP", host.nodeAddress());
        status.set("hostIPs", Trees.array().add(Json.of("ip", host.nodeAddress())));
        status.put("podIP", address);
        status.set("podIPs", Trees.array().add(Json.of("ip", address)));
    }

    private ObjectNode refreshed() {
        ObjectNode status = pod.copyOfStatus();
        String refusal = seen.refusal();
        if (refusal == null) {
            PodResize.apply(pod, status.withArrayProperty("containerStatuses"), now);
            PodConditions.remove(status, RESIZE_PENDING);
        } else {
            conditions.set(status, RESIZE_PENDING, true, "Deferred", refusal);
        }
        debugging(status);
        conditions.all(status, true, "");
        return status;
    }

    /** Starts ephemeral containers as soon as they are added; they are never restarted. */
    private void debugging(ObjectNode status) {
        ArrayNode statuses = Trees.array();
        for (Container container : pod.ephemeralContainers()) {
            ContainerStatus before = before(pod.ephemeralContainerStatuses(), container);
            if (isThere(before)) {
                statuses.add(before.tree().deepCopy());
                continue;
            }
            ObjectNode one = ContainerReport.of(pod, container, now);
            one.put("ready", false);
            one.set("state", Json.of("running", Json.of("startedAt", KubeObject.time(now))));
            statuses.add(one);
        }
        if (!statuses.isEmpty()) {
            status.set(EPHEMERAL, statuses);
        }
    }

    /** The status after all containers have ended with this code. */
    private ObjectNode ended(int code) {
        ObjectNode status = pod.copyOfStatus();
        status.put("phase", code == 0 ? "Succeeded" : "Failed");
        if (!status.has("startTime")) {
            addresses(status);
            status.put("startTime", KubeObject.time(now));
        }
        ArrayNode statuses = Trees.array();
        for (Container container : pod.containers()) {
            ObjectNode one = ContainerReport.of(pod, container, now);
            ContainerReport.end(one, before(pod.containerStatuses(), container), code, now);
            statuses.add(one);
        }
        status.set("containerStatuses", statuses);
        endOthers(
                status, "initContainerStatuses", pod.initContainers(), pod.initContainerStatuses());
        endOthers(status, EPHEMERAL, pod.ephemeralContainers(), pod.ephemeralContainerStatuses());
        PodConditions.remove(status, RESIZE_PENDING);
        conditions.all(status, false, code == 0 ? "PodCompleted" : "PodFailed");
        return status;
    }

    /** Ends sidecars and ephemeral containers, which are stopped after the others have ended. */
    private void endOthers(
            ObjectNode status,
            String field,
            List<Container> containers,
            List<ContainerStatus> known) {
        ArrayNode statuses = Trees.array();
        for (Container container : containers) {
            ContainerStatus before = before(known, container);
            if (before.running()) {
                ObjectNode one = ContainerReport.of(pod, container, now);
                ContainerReport.end(one, before, 0, now);
                statuses.add(one);
            } else if (isThere(before)) {
                statuses.add(before.tree().deepCopy());
            }
        }
        if (!statuses.isEmpty()) {
            status.set(field, statuses);
        }
    }

    private ArrayNode statuses(@Nullable Integer lastExit) {
        ArrayNode statuses = Trees.array();
        for (Container container : pod.containers()) {
            ObjectNode status = ContainerReport.of(pod, container, now);
            ContainerStatus before = before(pod.containerStatuses(), container);
            ContainerReport.run(status, before, lastExit, now);
            statuses.add(status);
        }
        return statuses;
    }

    /** Init containers run only once, even if the others are restarted. */
    private ArrayNode initStatuses() {
        ArrayNode statuses = Trees.array();
        for (Container container : pod.initContainers()) {
            ContainerStatus before = before(pod.initContainerStatuses(), container);
            if (isThere(before)) {
                statuses.add(before.tree().deepCopy());
                continue;
            }
            ObjectNode status = ContainerReport.of(pod, container, now);
            if (container.sidecar()) {
                ContainerReport.run(status, before, null, now);
            } else {
                ContainerReport.end(status, before, 0, now);
                status.put("ready", true);
            }
            statuses.add(status);
        }
        return statuses;
    }

    /** The present status of a container; one without fields if there is none. */
    private static ContainerStatus before(List<ContainerStatus> known, Container container) {
        return known.stream()
                .filter(status -> status.name().equals(container.name()))
                .findFirst()
                .orElseGet(() -> new ContainerStatus(Trees.object()));
    }

    private static boolean isThere(ContainerStatus status) {
        return !status.tree().isEmpty() && !status.tree().path("state").has("waiting");
    }

    /** Ephemeral containers that have no status yet. */
    static List<Container> newDebugging(Pod pod) {
        return pod.ephemeralContainers().stream()
                .skip(pod.ephemeralContainerStatuses().size())
                .toList();
    }
}
