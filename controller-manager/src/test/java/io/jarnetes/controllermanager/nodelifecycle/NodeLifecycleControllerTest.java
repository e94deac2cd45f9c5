package io.jarnetes.controllermanager.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodeLifecycleControllerTest {

    @AutoClose private final World world = new World();

    private void node(String name, String ready) {
        world.put(
                Resource.NODES,
                ("{metadata: {name: %s, labels: {kubernetes.io/os: linux}}, spec: {}, status:"
                                + " {conditions: [{type: Ready, status: '%s', reason: R,"
                                + " lastHeartbeatTime: '2026-01-01T00:00:00Z'}]}}")
                        .formatted(name, ready));
    }

    private List<String> taints(String node) {
        List<String> taints = new ArrayList<>();
        world.get(Resource.NODES, node)
                .at("spec", "taints")
                .forEach(taint ->
                        taints.add(Trees.text(taint, "key") + ":" + Trees.text(taint, "effect")));
        return taints;
    }

    private void look(String node, int time) {
        world.edit(Resource.NODES, node, "{metadata: {annotations: {look: '%d'}}}".formatted(time));
    }

    private void lease(String node, int second) {
        world.store()
                .put(
                        Resource.LEASES,
                        KubeObject.of(
                                Json.of(
                                        "metadata",
                                        Json.of("namespace", "kube-node-lease", "name", node),
                                        "spec",
                                        Json.of(
                                                "renewTime",
                                                "2026-01-01T00:%02d:%02d.000000Z"
                                                        .formatted(second / 60, second % 60)))));
    }

    private void pod(String name, String node) {
        world.put(
                Resource.PODS,
                ("{metadata: {namespace: ns, name: %s}, spec: {nodeName: %s}, status: {phase:"
                                + " Running, conditions: [{type: Ready, status: 'True'}]}}")
                        .formatted(name, node));
    }

    @Test
    void anUnresponsiveNodeIsTaintedAndItsPodsAreNotReady() {
        node("a", "True");
        node("b", "True");
        lease("a", 0);
        lease("b", 0);
        pod("p", "a");
        world.start(NodeLifecycleController::start);
        world.until(
                "the labels of both nodes",
                () ->
                        world.get(Resource.NODES, "a")
                                        .label("beta.kubernetes.io/os")
                                        .equals("linux")
                                && world.get(Resource.NODES, "b")
                                        .label("beta.kubernetes.io/os")
                                        .equals("linux"));
        world.caughtUp(Resource.NODES, Resource.LEASES);
        // Silence is measured by the monotonic clock, whatever the wall clock says.
        world.clock().advance(Duration.ofHours(-2));
        world.advance(Duration.ofSeconds(51));
        lease("b", 51);
        world.caughtUp(Resource.LEASES);
        look("b", 1);
        look("a", 1);
        world.until("tainted", () -> taints("a").size() == 2);
        assertThat(taints("a"))
                .containsExactly(
                        "node.kubernetes.io/unreachable:NoSchedule",
                        "node.kubernetes.io/unreachable:NoExecute");
        assertThat(taints("b")).isEmpty();
        KubeObject node = world.get(Resource.NODES, "a");
        assertThat(node.condition("Ready").reason()).isEqualTo("NodeStatusUnknown");
        assertThat(node.condition("Ready").message())
                .isEqualTo("Kubelet stopped posting node status.");
        assertThat(node.condition("MemoryPressure").reason()).isEqualTo("NodeStatusNeverUpdated");
        world.until(
                "the pod to be not ready",
                () -> !world.get(Resource.PODS, "p").conditionTrue("Ready"));
        world.until(
                "the event",
                () ->
                        world.events()
                                .containsAll(
                                        List.of(
                                                "NodeNotReady: Node a status is now: NodeNotReady",
                                                "NodeNotReady: Node is not ready",
                                                "RegisteredNode: Node a event: Registered Node a"
                                                        + " in Controller")));
        lease("a", 52);
        world.caughtUp(Resource.LEASES);
        world.status(
                Resource.NODES, "a", "{status: {conditions: [{type: Ready, status: 'True'}]}}");
        world.until("node a without taints", () -> taints("a").isEmpty());
    }

    /** The kubelet takes care of its pods itself. */
    @Test
    void podsKeepTheirStatusIfTheNodeReportsNotReady() {
        node("a", "False");
        node("b", "True");
        pod("p", "a");
        world.start(NodeLifecycleController::start);
        world.until("tainted", () -> taints("a").size() == 2);
        look("a", 1);
        world.caughtUp(Resource.NODES);
        node("c", "False");
        world.until("the taints of node c", () -> !taints("c").isEmpty());
        assertThat(world.get(Resource.PODS, "p").conditionTrue("Ready")).isTrue();
    }

    @Test
    void evictsNothingIfAllNodesAreUnresponsive() {
        node("a", "Unknown");
        node("b", "Unknown");
        world.start(NodeLifecycleController::start);
        world.until("tainted", () -> taints("a").size() == 1 && taints("b").size() == 1);
        assertThat(taints("a")).containsExactly("node.kubernetes.io/unreachable:NoSchedule");
        world.status(
                Resource.NODES, "b", "{status: {conditions: [{type: Ready, status: 'True'}]}}");
        world.until("node b without taints", () -> taints("b").isEmpty());
        look("a", 1);
        world.until("the NoExecute taint of node a", () -> taints("a").size() == 2);
    }

    @Test
    void nodesAreTaintedOneAfterTheOther() {
        node("a", "False");
        node("b", "False");
        node("c", "True");
        node("d", "True");
        world.start(NodeLifecycleController::start);
        world.until(
                "the NoExecute taint of one node",
                () -> taints("a").size() + taints("b").size() == 3);
        world.advance(Duration.ofSeconds(10));
        look("a", 1);
        look("b", 1);
        world.until(
                "the NoExecute taints of both nodes",
                () -> taints("a").size() + taints("b").size() == 4);
        world.delete(Resource.NODES, "d");
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "RemovingNode: Node d event: Removing Node d from"
                                                + " Controller"));
    }

    @Test
    void podsAreEvictedFromTaintedNodes() {
        node("a", "True");
        world.edit(
                Resource.NODES,
                "a",
                "{spec: {taints: [{key: k, effect: NoExecute, timeAdded:"
                        + " '2026-01-01T00:00:00Z'}]}}");
        pod("p", "a");
        pod("q", "a");
        world.edit(
                Resource.PODS,
                "q",
                "{spec: {tolerations: [{key: k, operator: Exists, effect: NoExecute}]}}");
        world.start(TaintEviction::start);
        world.until("the pod to be evicted", () -> world.get(Resource.PODS, "p").deleting());
        assertThat(world.get(Resource.PODS, "p").condition("DisruptionTarget").reason())
                .isEqualTo("DeletionByTaintManager");
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains("TaintManagerEviction: Marking for deletion Pod ns/p"));
        assertThat(world.get(Resource.PODS, "q").deleting()).isFalse();
    }

    /** Lets the controller check node a, and waits until it has: each check restores a label. */
    private void checked() {
        world.edit(Resource.NODES, "a", "{metadata: {labels: {beta.kubernetes.io/os: none}}}");
        world.until(
                "a check",
                () ->
                        world.get(Resource.NODES, "a")
                                .label("beta.kubernetes.io/os")
                                .equals("linux"));
    }

    private String readiness() {
        return world.get(Resource.NODES, "a").condition("Ready").status();
    }

    private void startWithOneNode() {
        node("a", "True");
        lease("a", 0);
        world.caughtUp(Resource.NODES, Resource.LEASES);
        world.start(NodeLifecycleController::start);
        checked();
    }

    @Test
    void anInformerThatIsBehindDoesNotKillALiveNode() {
        startWithOneNode();
        world.server().hold(Resource.LEASES);
        lease("a", 50);
        world.advance(Duration.ofSeconds(51));
        checked();
        assertThat(readiness()).isEqualTo("True");

        world.advance(Duration.ofSeconds(51));
        checked();
        assertThat(readiness()).isEqualTo("Unknown");
    }

    @Test
    void aNodeGetsAnotherGracePeriodIfLeasesCannotBeRead() {
        startWithOneNode();
        world.server()
                .refuse(ask ->
                        ask.resource().equals(Resource.LEASES)
                                ? ApiException.of(504, Json.of("code", 504))
                                : null);
        world.advance(Duration.ofSeconds(51));
        checked();
        world.server().refuse(ask -> null);
        checked();
        assertThat(readiness()).isEqualTo("True");
    }

    @Test
    void aSuspendedMachineKillsNoNode() {
        startWithOneNode();
        world.clock().advance(Duration.ofHours(8));
        checked();
        assertThat(readiness()).isEqualTo("True");
    }

    @Test
    void aTolerationCountsFromWhenTheTaintIsSeen() {
        node("a", "True");
        pod("patient", "a");
        world.edit(
                Resource.PODS,
                "patient",
                "{spec: {tolerations: [{operator: Exists, tolerationSeconds: 3600}]}}");
        world.advance(Duration.ofDays(1));
        world.edit(Resource.NODES, "a", "{spec: {taints: [{key: k, effect: NoExecute}]}}");
        world.start(TaintEviction::start).caughtUp(Resource.PODS, Resource.NODES);
        pod("hasty", "a");
        world.until("the first eviction", () -> world.get(Resource.PODS, "hasty").deleting());
        assertThat(world.get(Resource.PODS, "patient").deleting()).isFalse();
        world.until(
                "the second eviction",
                () -> {
                    world.advance(Duration.ofHours(1));
                    world.edit(
                            Resource.PODS,
                            "patient",
                            "{metadata: {annotations: {now: '%s'}}}"
                                    .formatted(world.clock().instant()));
                    return world.get(Resource.PODS, "patient").deleting();
                });
    }

    @Test
    void timeThatIsMovedRightAfterATaintCounts() {
        node("a", "True");
        pod("patient", "a");
        world.edit(
                Resource.PODS,
                "patient",
                "{spec: {tolerations: [{operator: Exists, tolerationSeconds: 3600}]}}");
        world.start(TaintEviction::start).caughtUp(Resource.PODS, Resource.NODES);
        world.edit(Resource.NODES, "a", "{spec: {taints: [{key: k, effect: NoExecute}]}}");
        world.time().advance(Duration.ofHours(1));
        world.until("the eviction", () -> world.get(Resource.PODS, "patient").deleting());
    }
}
