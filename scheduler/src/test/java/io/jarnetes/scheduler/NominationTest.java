package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Room on a node that is kept for a pod: after others had to leave, or because somebody said so.
 */
class NominationTest {

    private final SchedulerWorld world = new SchedulerWorld();

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void aPodPreemptsAnotherOfLowerPriority() {
        world.node("a", "2");
        world.pod("low", "2", ", priority: 1");
        world.until("pod low to be bound", () -> world.where("low").equals("a"));
        world.pod("high", "2", ", priority: 100");
        world.until(
                "nominated",
                () -> world.pod("high").text("status", "nominatedNodeName").equals("a"));
        world.until("pod low to be deleted", () -> world.pod("low").deleting());
        assertThat(world.pod("low").condition("DisruptionTarget").message())
                .isEqualTo("default-scheduler: preempting to accommodate a higher priority pod");
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "Preempted: Preempted by pod "
                                                + world.pod("high").uid()
                                                + " on node a"));
        world.store().delete(Resource.PODS, "ns", "low", Json.of("gracePeriodSeconds", 0));
        world.until("pod high to be bound", () -> world.where("high").equals("a"));
    }

    /**
     * One of three cores is free, but all are reserved for a pod whose victim is still terminating.
     */
    @Test
    void resourcesOfANominatedPodAreReserved() {
        world.node("a", "3");
        world.pod("low", "2", ", priority: 1");
        world.until("pod low to be bound", () -> world.where("low").equals("a"));
        world.pod("high", "3", ", priority: 100");
        world.until(
                "nominated",
                () -> world.pod("high").text("status", "nominatedNodeName").equals("a"));
        world.pod("small", "1", ", priority: 1");
        world.until(
                "pod small to be unschedulable",
                () ->
                        world.pod("small")
                                .condition("PodScheduled")
                                .message()
                                .startsWith("0/1 nodes are available: 1 Insufficient cpu."));
        world.store().delete(Resource.PODS, "ns", "low", Json.of("gracePeriodSeconds", 0));
        world.until("pod high to be bound", () -> world.where("high").equals("a"));
        assertThat(world.where("small")).isEmpty();
        world.store().delete(Resource.PODS, "ns", "high", Json.of("gracePeriodSeconds", 0));
        world.until("pod small to be bound", () -> world.where("small").equals("a"));
    }

    @Test
    void deletingANominatedPodFreesItsResources() {
        world.node("a", "3");
        world.pod("low", "2", ", priority: 1");
        world.until("pod low to be bound", () -> world.where("low").equals("a"));
        world.pod("high", "3", ", priority: 100");
        world.until(
                "nominated",
                () -> world.pod("high").text("status", "nominatedNodeName").equals("a"));
        world.pod("small", "1", ", priority: 1");
        world.until(
                "pod small to be unschedulable",
                () -> world.pod("small").condition("PodScheduled").exists());
        world.store().delete(Resource.PODS, "ns", "high", Trees.object());
        world.until("pod small to be bound", () -> world.where("small").equals("a"));
    }

    /** A nomination that somebody else has written is followed, if the pod fits there. */
    @Test
    void nominationsWrittenByOthersAreRespected() {
        world.node("a", "4");
        world.node("b", "4");
        world.settle();
        // Without its nomination, the pod would go to the emptier node.
        world.pod(
                "filler",
                "3",
                ", affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                        + " {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In,"
                        + " values: [b]}]}]}}}");
        world.until("the filler on node b", () -> world.where("filler").equals("b"));
        world.pod("p", "1", ", schedulingGates: [{name: wait}]");
        status("p", "{status: {nominatedNodeName: b}}");
        world.store()
                .patch(
                        Resource.PODS,
                        "ns",
                        "p",
                        "",
                        TestObjects.yaml("{spec: {schedulingGates: []}}"),
                        false);
        world.until(
                "the pod to be bound to its nominated node", () -> world.where("p").equals("b"));
    }

    private void status(String name, String patch) {
        world.store().patch(Resource.PODS, "ns", name, "status", TestObjects.yaml(patch), false);
    }

    /**
     * The most important pod gets the node by evicting others; less important pods lose their
     * nomination.
     */
    @Test
    void aPodOfHigherPriorityTakesOverANomination() {
        world.node("a", "2");
        world.pod("low", "1", ", priority: 1");
        world.pod("lower", "1", ", priority: 0");
        world.until(
                "both pods to be bound",
                () -> world.where("low").equals("a") && world.where("lower").equals("a"));
        world.pod("mid", "1", ", priority: 50");
        world.until(
                "nominated",
                () -> world.pod("mid").text("status", "nominatedNodeName").equals("a"));
        world.until("pod lower to be deleted", () -> world.pod("lower").deleting());
        world.pod("high", "2", ", priority: 100");
        world.until(
                "nominated",
                () -> world.pod("high").text("status", "nominatedNodeName").equals("a"));
        world.until(
                "the nomination to be removed",
                () -> world.pod("mid").text("status", "nominatedNodeName").isEmpty());
        world.until("both victims to be deleted", () -> world.pod("low").deleting());
        world.store().delete(Resource.PODS, "ns", "low", Json.of("gracePeriodSeconds", 0));
        world.store().delete(Resource.PODS, "ns", "lower", Json.of("gracePeriodSeconds", 0));
        world.until("pod high to be bound", () -> world.where("high").equals("a"));
        assertThat(world.where("mid")).isEmpty();
    }
}
