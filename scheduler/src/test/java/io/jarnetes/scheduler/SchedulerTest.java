package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.tests.support.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole scheduler with a fake apiserver. */
class SchedulerTest {

    private final SchedulerWorld world = new SchedulerWorld();

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void bindingAPodEmitsAnEvent() {
        world.node("a", "2");
        world.pod("p", "1", "");
        world.until("bound", () -> world.where("p").equals("a"));
        world.until(
                "the event",
                () -> world.events().contains("Scheduled: Successfully assigned ns/p to a"));
    }

    @Test
    void anUnschedulablePodGetsTheReasonAndIsBoundLater() {
        world.node("a", "1");
        world.settle();
        world.pod("p", "2", "");
        String message =
                "0/1 nodes are available: 1 Insufficient cpu."
                        + " preemption: 0/1 nodes are available: 1 Preemption is not helpful"
                        + " for scheduling.";

        world.until(
                message, () -> world.pod("p").condition("PodScheduled").message().equals(message));
        assertThat(world.pod("p").condition("PodScheduled").reason()).isEqualTo("Unschedulable");
        world.until("the event", () -> world.events().contains("FailedScheduling: " + message));
        world.node("b", "4");
        world.until("bound", () -> world.where("p").equals("b"));
    }

    /** Affinity reads the labels of namespaces, and preemption reads the budgets. */
    @ParameterizedTest
    @ValueSource(strings = {"namespaces", "poddisruptionbudgets"})
    void noPodIsBoundBeforeEverythingIsListed(String late) {
        AtomicInteger refusals = new AtomicInteger(4);
        try (SchedulerWorld slow =
                new SchedulerWorld(cluster -> {
                    cluster.node("a", "2");
                    cluster.pod("p", "1", "");
                    cluster.server()
                            .refuse(ask ->
                                    ask.resource().plural().equals(late)
                                                    && refusals.getAndDecrement() > 0
                                            ? ApiException.of(503, Json.of("code", 503))
                                            : null);
                    cluster.store().observe(_ -> assertThat(refusals).hasNegativeValue());
                })) {
            slow.until("bound", () -> slow.where("p").equals("a"));
        }
    }

    @Test
    void aPodThatIsRestoredToItsUnboundStateIsBoundAgain() {
        world.pod("p", "1", "");
        KubeObject unbound = world.pod("p");
        world.node("a", "1");
        world.until("bound", () -> world.where("p").equals("a"));
        world.settle();
        world.store().put(Resource.PODS, unbound);
        world.until("bound again", () -> world.where("p").equals("a"));
    }

    @Test
    void reportsThatThereAreNoNodes() {
        world.pod("p", "1", "");
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains("FailedScheduling: no nodes available to schedule pods"));
    }

    @Test
    void ignoresGatedForeignAndDeletedPods() {
        world.node("a", "4");
        world.pod("gated", "1", ", schedulingGates: [{name: wait}]");
        world.store()
                .put(
                        Resource.PODS,
                        KubeObject.of(
                                TestObjects.yaml(
                                        "{metadata: {namespace: ns, name: foreign}, spec: {schedulerName:"
                                                + " other}, status: {phase: Pending}}")));
        world.pod("mine", "1", "");
        world.until("pod mine to be bound", () -> world.where("mine").equals("a"));
        assertThat(world.where("gated")).isEmpty();
        assertThat(world.where("foreign")).isEmpty();
        world.store()
                .patch(
                        Resource.PODS,
                        "ns",
                        "gated",
                        "",
                        TestObjects.yaml("{spec: {schedulingGates: []}}"),
                        false);
        world.until("the pod without its gate to be bound", () -> world.where("gated").equals("a"));
    }

    @Test
    void aFailedBindingIsRetried() {
        AtomicInteger refusals = new AtomicInteger(3);
        world.server()
                .refuse(ask ->
                        ask.subresource().equals("binding") && refusals.getAndDecrement() > 0
                                ? ApiException.of(500, Json.of("code", 500, "message", "no"))
                                : null);
        world.node("a", "2");
        world.pod("p", "1", "");
        world.until("bound", () -> world.where("p").equals("a"));
        assertThat(refusals.get()).isNegative();
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "FailedScheduling: running Bind plugin \"DefaultBinder\":"
                                                + " no"));
    }

    @Test
    void aBindingWithoutAResponseKeepsItsResources() {
        AtomicInteger asked = new AtomicInteger();
        world.server()
                .refuse(ask -> {
                    if (!ask.subresource().equals("binding") || asked.getAndIncrement() > 0) {
                        return null;
                    }
                    world.server().hold(Resource.PODS);
                    world.store()
                            .patch(
                                    Resource.PODS,
                                    "ns",
                                    ask.name(),
                                    "",
                                    TestObjects.yaml("{spec: {nodeName: a}}"),
                                    false);
                    return ApiException.of(
                            504, Json.of("code", 504, "message", "no answer in time"));
                });
        world.node("a", "2");
        world.settle();
        // Both pods exist before the first binding holds their events back.
        synchronized (world.store()) {
            world.pod("p", "2", "");
            world.pod("q", "2", "");
        }
        world.until(
                "another binding attempt and the event of the other pod",
                () -> asked.get() > 1 && world.told("FailedScheduling"));
        world.server().release(Resource.PODS);
        world.until(
                "one pod to be bound",
                () ->
                        !world.where("p").equals(world.where("q"))
                                && (world.where("p") + world.where("q")).equals("a"));
        assertThat(asked.get()).isEqualTo(2);
    }

    /** Pods come and go, bindings fail, watches break: no node is ever overcommitted. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void noNodeIsOvercommitted(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SplittableRandom faults = random.split();
        world.server()
                .refuse(ask -> {
                    synchronized (faults) {
                        return ask.subresource().equals("binding") && faults.nextInt(5) == 0
                                ? ApiException.of(500, Json.of("code", 500, "message", "no"))
                                : null;
                    }
                });
        world.store()
                .observe(change -> {
                    if (change.resource().equals(Resource.PODS)) {
                        for (KubeObject node : world.store().list(Resource.NODES, "")) {
                            long used =
                                    world.store().list(Resource.PODS, "ns").stream()
                                            .filter(pod ->
                                                    pod.text("spec", "nodeName")
                                                            .equals(node.name()))
                                            .mapToLong(SchedulerTest::millis)
                                            .sum();
                            assertThat(used)
                                    .as("seed %d: %s", seed, node.name())
                                    .isLessThanOrEqualTo(
                                            Quantity.at(node.tree(), "status", "allocatable", "cpu")
                                                    .milliValue());
                        }
                    }
                });
        for (int i = 0; i < 4; i++) {
            world.node("n" + i, Integer.toString(random.nextInt(1, 4)));
        }
        for (int i = 0; i < 60; i++) {
            world.pod("p" + i, random.nextInt(1, 12) + "00m", "");
            if (random.nextInt(4) == 0) {
                world.server().breakWatches();
            }
            List<KubeObject> bound =
                    world.store().list(Resource.PODS, "ns").stream()
                            .filter(pod -> !pod.text("spec", "nodeName").isEmpty())
                            .toList();
            if (!bound.isEmpty() && random.nextInt(3) == 0) {
                KubeObject gone = bound.get(random.nextInt(bound.size()));
                world.store()
                        .delete(Resource.PODS, "ns", gone.name(), Json.of("gracePeriodSeconds", 0));
            }
        }
        world.node("large", "100");
        world.until(
                "seed " + seed + ": all are bound",
                () ->
                        world.store().list(Resource.PODS, "ns").stream()
                                .noneMatch(pod -> pod.text("spec", "nodeName").isEmpty()));
    }

    private static long millis(KubeObject pod) {
        return Quantity.at(pod.at("spec", "containers").path(0), "resources", "requests", "cpu")
                .milliValue();
    }

    @Test
    void theEventsOfADeletedPodAreForgotten() {
        world.pod("p", "1", "");
        world.settle();
        KubeObject pod = world.pod("p");
        world.store().delete(Resource.PODS, "ns", "p", Json.of("gracePeriodSeconds", 0));
        world.advance(Duration.ofSeconds(1));
        world.store().put(Resource.PODS, pod);
        world.settle();
        assertThat(world.pod("p").uid()).isEqualTo(pod.uid());
        assertThat(world.events()).hasSize(2);
    }

    @Test
    @Tag("slow")
    void podsStayInTheQueueWhileTooManyBindingsAreUnfinished() {
        world.put(
                Resource.NODES,
                "{metadata: {name: a}, status: {allocatable: {cpu: 1k, pods: 1k}}}");
        world.settle();
        CompletableFuture<Void> released = new CompletableFuture<>();
        world.server()
                .refuse(ask -> {
                    if (ask.subresource().equals("binding")) {
                        released.join();
                    }
                    return null;
                });
        // One more has its node already, and waits for a turn.
        int taken = SchedulingLoop.MAX_BINDINGS + 1;
        try {
            for (int i = 0; i < taken; i++) {
                world.pod("p" + i, "1", "");
            }
            Eventually.until("a node for each pod", () -> searches() == taken);
            world.pod("last", "1", "");
            Eventually.until(
                    "a waiting pod",
                    () -> world.metrics().sum("scheduler_pending_pods", "queue=active") == 1);
            assertThat(searches()).isEqualTo(taken);
        } finally {
            released.complete(null);
        }
        world.until("bound", () -> world.where("last").equals("a"));
    }

    private double searches() {
        return world.metrics().sum("scheduler_scheduling_algorithm_duration_seconds_count");
    }
}
