package io.jarnetes.controllermanager.daemonset;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.Revisions;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DaemonSetControllerTest {

    @AutoClose private final World world = new World();

    private void begin(int nodes) {
        for (int i = 0; i < nodes; i++) {
            world.put(Resource.NODES, "{metadata: {name: node-%d}}".formatted(i));
        }
        world.put(
                Resource.DAEMON_SETS,
                "{metadata: {namespace: ns, name: agent, annotations: {note: x}}, spec: {selector:"
                        + " {matchLabels: {app: agent}}, updateStrategy: {type: RollingUpdate,"
                        + " rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}, template: {metadata:"
                        + " {labels: {app: agent}}, spec: {containers: [{name: c, image: v1}]}}}}");
    }

    /** The scheduler binds a daemon to the node that its affinity names. */
    private void bind() {
        for (KubeObject pod : world.pods()) {
            if (pod.text("spec", "nodeName").isEmpty()) {
                world.edit(
                        Resource.PODS,
                        pod.name(),
                        "{spec: {nodeName: %s}}".formatted(DaemonPlan.node(new Pod(pod))));
            }
        }
        world.pods().stream()
                .filter(pod -> !pod.text("spec", "nodeName").isEmpty())
                .forEach(world::work);
    }

    private boolean settled(int nodes, String image) {
        bind();
        KubeObject set = world.get(Resource.DAEMON_SETS, "agent");
        return set.number(0, "status", "numberAvailable") == nodes
                && set.number(0, "status", "updatedNumberScheduled") == nodes
                && set.at("status", "observedGeneration").asLong(0) == set.generation()
                && world.pods().size() == nodes
                && world.pods().stream()
                        .allMatch(pod ->
                                Trees.text(pod.at("spec", "containers").path(0), "image")
                                        .equals(image));
    }

    @Test
    void everyNodeGetsItsOwnPod() {
        begin(2);
        world.start(DaemonSetController::start);
        world.until("pods on two nodes", () -> settled(2, "v1"));
        KubeObject pod = world.pods().getFirst();
        KubeObject revision = world.store().list(Resource.CONTROLLER_REVISIONS, "ns").getFirst();
        assertThat(revision.annotations()).containsEntry("note", "x");
        assertThat(revision.name()).isEqualTo("agent-" + revision.label(Revisions.HASH_LABEL));
        assertThat(pod.label(Revisions.HASH_LABEL)).isEqualTo(revision.label(Revisions.HASH_LABEL));
        assertThat(pod.labels()).doesNotContainKey("pod-template-generation");
        assertThat(pod.at("spec", "tolerations")).hasSize(6);
        world.put(Resource.NODES, "{metadata: {name: node-2}}");
        world.until("pods on three nodes", () -> settled(3, "v1"));
        world.edit(Resource.NODES, "node-0", "{spec: {taints: [{key: k, effect: NoExecute}]}}");
        world.until("two again", () -> settled(2, "v1"));
    }

    /**
     * The API server counts the generations of templates; a set without the count has no
     * generation.
     */
    @ParameterizedTest
    @CsvSource({"7, 7", "007, 7", "seven, ''"})
    void podsAreLabelledWithTheTemplateGeneration(String annotation, String label) {
        begin(1);
        world.edit(
                Resource.DAEMON_SETS,
                "agent",
                "{metadata: {annotations: {deprecated.daemonset.template.generation: '%s'}}}"
                        .formatted(annotation));
        world.start(DaemonSetController::start);
        world.until("one pod", () -> world.pods().size() == 1);
        assertThat(world.pods().getFirst().label("pod-template-generation")).isEqualTo(label);
        KubeObject revision = world.store().list(Resource.CONTROLLER_REVISIONS, "ns").getFirst();
        assertThat(revision.annotation("deprecated.daemonset.template.generation"))
                .isEqualTo(annotation);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void neverCreatesTwoPodsOnANodeEvenWithLateWatches(long seed) {
        world.store()
                .observe(change -> {
                    if (change.resource().equals(Resource.PODS) && change.type().equals("ADDED")) {
                        List<String> nodes =
                                world.pods().stream()
                                        .filter(pod -> !pod.deleting())
                                        .map(pod -> DaemonPlan.node(new Pod(pod)))
                                        .toList();
                        assertThat(nodes).doesNotHaveDuplicates();
                    }
                });
        begin(5);
        world.server().hold(Resource.PODS);
        world.start(DaemonSetController::start);
        for (int i = 0; i < 10; i++) {
            world.edit(
                    Resource.NODES,
                    "node-" + i % 5,
                    "{metadata: {labels: {look: '%d'}}}".formatted(i + seed));
        }
        world.settle();
        world.server().release(Resource.PODS);
        world.until("pods on five nodes", () -> settled(5, "v1"));
    }

    @Test
    void updatesOneNodeAtATime() {
        begin(3);
        world.start(DaemonSetController::start);
        world.until("all pods to be v1", () -> settled(3, "v1"));
        world.store()
                .observe(change -> {
                    if (change.resource().equals(Resource.PODS)) {
                        assertThat(
                                        world.pods().stream()
                                                .filter(pod ->
                                                        pod.conditionTrue("Ready")
                                                                && !pod.deleting())
                                                .count())
                                .isGreaterThanOrEqualTo(2);
                    }
                });
        world.edit(
                Resource.DAEMON_SETS,
                "agent",
                "{spec: {template: {spec: {containers: [{name: c, image: v2}]}}}}");
        world.until("all pods to be v2", () -> settled(3, "v2"));
        assertThat(world.store().list(Resource.CONTROLLER_REVISIONS, "ns")).hasSize(2);
    }

    @Test
    void anAdoptedPodWithoutANodeStays() {
        begin(1);
        world.put(Resource.PODS, "{metadata: {namespace: ns, name: mine, labels: {app: agent}}}");
        world.start(DaemonSetController::start);
        world.until(
                "a status",
                () ->
                        world.get(Resource.DAEMON_SETS, "agent")
                                        .number(0, "status", "currentNumberScheduled")
                                == 1);
        assertThat(world.get(Resource.PODS, "mine").deleting()).isFalse();
    }

    private void edit(String spec) {
        world.edit(Resource.DAEMON_SETS, "agent", "{spec: %s}".formatted(spec));
    }

    private void image(String image) {
        edit("{template: {spec: {containers: [{name: c, image: %s}]}}}".formatted(image));
    }

    @Test
    void aTimedTolerationOfAnUnreachableNodeIsReplaced() {
        begin(1);
        edit(
                "{template: {spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]}}}");
        world.start(DaemonSetController::start);
        assertThat(new Pod(world.pods().getFirst()).tolerations())
                .hasSize(6)
                .allMatch(toleration -> toleration.seconds() == null);
    }

    @Test
    void theStatusIsWrittenEvenIfPodsAreRefused() {
        begin(2);
        world.server().forbid("POST pods");
        world.start(DaemonSetController::start);
        assertThat(
                        world.get(Resource.DAEMON_SETS, "agent")
                                .number(0, "status", "desiredNumberScheduled"))
                .isEqualTo(2);
    }

    @Test
    void aRefusedDeletionDoesNotStopCreations() {
        begin(1);
        world.start(DaemonSetController::start);
        world.server().forbid("DELETE pods");
        world.edit(Resource.NODES, "node-0", "{spec: {taints: [{key: k, effect: NoExecute}]}}");
        world.put(Resource.NODES, "{metadata: {name: node-1}}");
        world.settle();
        assertThat(Pod.all(world.pods())).extracting(DaemonPlan::node).contains("node-1");
    }

    @Test
    void aSurgeGoesOnWhenTheNewPodIsAvailable() {
        begin(1);
        edit(
                "{minReadySeconds: 30, updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}");
        world.start(DaemonSetController::start);
        bind();
        world.advance(Duration.ofSeconds(30));
        image("v2");
        world.until("the second pod", () -> !settled(1, "v2"));
        world.advance(Duration.ofSeconds(29));
        assertThat(world.pods()).hasSize(2).noneMatch(KubeObject::deleting);
        world.advance(Duration.ofSeconds(1));
        world.until("only the new pod", () -> settled(1, "v2"));
    }

    @Test
    void aDeletedRevisionComesBack() {
        begin(1);
        world.start(DaemonSetController::start);
        List<String> names = world.names(Resource.CONTROLLER_REVISIONS);
        world.delete(Resource.CONTROLLER_REVISIONS, names.getFirst());
        world.settle();
        assertThat(world.names(Resource.CONTROLLER_REVISIONS)).isEqualTo(names);
    }

    @Test
    void revisionsInUseCountTowardsTheHistoryLimit() {
        begin(1);
        edit("{revisionHistoryLimit: 1, updateStrategy: {type: OnDelete}}");
        world.start(DaemonSetController::start);
        for (String image : List.of("v2", "v3")) {
            image(image);
            world.settle();
        }
        assertThat(world.store().list(Resource.CONTROLLER_REVISIONS, "ns"))
                .extracting(revision -> revision.number(0, "revision"))
                .containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void aFinishedOrphanIsAdoptedAndReplaced() {
        begin(1);
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: ended, labels: {app: agent}}, spec: {nodeName: node-0}, status: {phase: Failed}}");
        world.start(DaemonSetController::start);
        assertThat(world.names(Resource.PODS)).hasSize(1).doesNotContain("ended");
    }

    @Test
    void aChangeOfTheSetEndsTheBackoffOfFailedPods() {
        begin(1);
        world.start(DaemonSetController::start);
        for (int i = 0; i < 2; i++) {
            world.end(world.pods().getFirst(), "Failed");
            world.settle();
        }
        assertThat(Pod.all(world.pods())).singleElement().matches(Pod::failed);
        edit("{minReadySeconds: 1}");
        world.settle();
        assertThat(Pod.all(world.pods())).singleElement().matches(Pod::pending);
    }
}
