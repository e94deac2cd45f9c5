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
import java.util.concurrent.atomic.AtomicInteger;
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
        assertThat(world.get(Resource.NODES, "a").label("beta.kubernetes.io/os"))
                .isEqualTo("linux");
        assertThat(world.get(Resource.NODES, "b").label("beta.kubernetes.io/os"))
                .isEqualTo("linux");
        // Silence is measured by the monotonic clock, whatever the wall clock says.
        world.shiftWallClock(Duration.ofHours(-2));
        world.advance(Duration.ofSeconds(30));
        lease("b", 30);
        world.advance(Duration.ofSeconds(20));
        assertThat(taints("a")).isEmpty();
        world.advance(Duration.ofSeconds(5));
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
        world.settle();
        world.status(
                Resource.NODES, "a", "{status: {conditions: [{type: Ready, status: 'True'}]}}");
        world.until("node a without taints", () -> taints("a").isEmpty());
    }

    /** A Lease that the informer shows only after the first check would look like a renewal. */
    @Test
    void noNodeIsCheckedBeforeTheLeasesAreListed() {
        node("a", "True");
        lease("a", 0);
        AtomicInteger refusals = new AtomicInteger(3);
        world.server()
                .refuse(ask -> {
                    if (!ask.resource().equals(Resource.LEASES) || refusals.get() == 0) {
                        return null;
                    }
                    // The event shows that the node is in the controller's queue.
                    if (!world.events().isEmpty()) {
                        refusals.decrementAndGet();
                    }
                    return ApiException.of(503, Json.of("code", 503));
                });
        world.start(NodeLifecycleController::start);

        world.advance(Duration.ofSeconds(51));

        assertThat(readiness()).isEqualTo("Unknown");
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
        world.settle();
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

    /** Lets the controller check node a, and asserts that it has: each check restores a label. */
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
        world.shiftWallClock(Duration.ofHours(8));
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
        world.start(TaintEviction::start);
        pod("hasty", "a");
        world.until("the first eviction", () -> world.get(Resource.PODS, "hasty").deleting());
        assertThat(world.get(Resource.PODS, "patient").deleting()).isFalse();
        world.advance(Duration.ofMinutes(59));
        assertThat(world.get(Resource.PODS, "patient").deleting()).isFalse();
        world.advance(Duration.ofMinutes(1));
        assertThat(world.get(Resource.PODS, "patient").deleting()).isTrue();
    }

    @Test
    void timeThatIsMovedRightAfterATaintCounts() {
        node("a", "True");
        pod("patient", "a");
        world.edit(
                Resource.PODS,
                "patient",
                "{spec: {tolerations: [{operator: Exists, tolerationSeconds: 3600}]}}");
        world.start(TaintEviction::start);
        // The time moves before the informer has the taint.
        world.server().hold(Resource.NODES);
        world.edit(Resource.NODES, "a", "{spec: {taints: [{key: k, effect: NoExecute}]}}");
        world.advance(Duration.ofHours(1));
        world.server().release(Resource.NODES);
        world.until("the eviction", () -> world.get(Resource.PODS, "patient").deleting());
    }

    @Test
    void removingATaintInTimeCancelsTheEviction() {
        node("a", "True");
        pod("patient", "a");
        world.edit(
                Resource.PODS,
                "patient",
                "{spec: {tolerations: [{operator: Exists, tolerationSeconds: 60}]}}");
        world.edit(Resource.NODES, "a", "{spec: {taints: [{key: k, effect: NoExecute}]}}");
        world.start(TaintEviction::start);
        world.edit(Resource.NODES, "a", "{spec: {taints: null}}");
        world.advance(Duration.ofMinutes(2));

        assertThat(world.get(Resource.PODS, "patient").deleting()).isFalse();
        assertThat(world.events())
                .containsExactly("TaintManagerEviction: Cancelling deletion of Pod ns/patient");
    }
}
