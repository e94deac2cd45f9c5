package io.jarnetes.scheduler;

import static io.jarnetes.kubeclient.Resource.NODES;
import static io.jarnetes.kubeclient.Resource.PODS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The changes and failures after which a waiting pod is tried again. */
class WakeUpTest {

    @AutoClose private final SchedulerWorld world = new SchedulerWorld();

    @BeforeEach
    void node() {
        node("a");
    }

    private void node(String name) {
        world.node(name, "2");
        world.edit(NODES, name, "{metadata: {labels: {zone: %s}}}".formatted(name));
    }

    private void waiting(String cpu, String more) {
        world.settle();
        world.pod("p", cpu, more);
        world.settle();
        assertThat(world.where("p")).isEmpty();
    }

    private void database(String name) {
        world.put(
                PODS,
                "{metadata: {namespace: ns, name: %s, labels: {app: db}}, spec: {nodeName: a}}"
                        .formatted(name));
        world.settle();
    }

    private static String nearDatabase(String more) {
        return ", affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app: db}}, %s}]}}"
                .formatted(more);
    }

    @Test
    void aNeighbourIsCreatedOnANode() {
        waiting("1", nearDatabase(""));

        database("db");

        assertThat(world.where("p")).isEqualTo("a");
    }

    @Test
    void theNamespaceOfANeighbourIsLabelled() {
        world.put(Resource.NAMESPACES, "{metadata: {name: ns}}");
        database("db");
        waiting("1", nearDatabase("namespaceSelector: {matchLabels: {team: x}}"));

        world.edit(Resource.NAMESPACES, "ns", "{metadata: {labels: {team: x}}}");

        assertThat(world.where("p")).isEqualTo("a");
    }

    @Test
    void aPodThatCountedForTheSpreadBeginsToTerminate() {
        database("one");
        database("two");
        waiting(
                "1",
                ", topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, minDomains: 2, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}}]");

        world.store().delete(PODS, "ns", "one", Trees.object());

        world.until("bound", () -> world.where("p").equals("a"));
    }

    @Test
    void aPodHasFinishedShrinking() {
        String status =
                "{status: {containerStatuses: [{name: c, resources: {requests: {cpu: '%s'}}}]}}";
        world.pod("large", "2", ", nodeName: a");
        world.edit(PODS, "large", status.formatted(2));
        world.edit(
                PODS,
                "large",
                "{spec: {containers: [{name: c, resources: {requests: {cpu: '1'}}}]}}");
        waiting("1", "");

        world.edit(PODS, "large", status.formatted(1));

        assertThat(world.where("p")).isEqualTo("a");
    }

    @Test
    void theNominatedNodeIsDeleted() {
        node("b");
        world.pod("lowest", "2", ", nodeName: a");
        world.pod("low", "2", ", nodeName: b, priority: 1");
        waiting("2", ", priority: 100");

        world.store().delete(NODES, "", "a", Trees.object());
        world.settle();

        assertThat(world.pod("p").text("status", "nominatedNodeName")).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({"PATCH, p", "PATCH, victim", "DELETE, victim"})
    void aWriteOfAPreemptionFails(String method, String pod) {
        AtomicInteger refusals = new AtomicInteger(3);
        world.server()
                .refuse(ask ->
                        ask.method().equals(method)
                                        && ask.name().equals(pod)
                                        && refusals.getAndDecrement() > 0
                                ? ApiException.of(500, Json.of("code", 500))
                                : null);
        world.pod("victim", "2", ", nodeName: a");

        waiting("2", ", priority: 100");

        assertThat(world.pod("p").condition("PodScheduled").reason()).isEqualTo("Unschedulable");
        assertThat(world.pod("victim").deleting()).isTrue();
        assertThat(world.pod("victim").conditionTrue("DisruptionTarget")).isTrue();
    }

    @Test
    void theReasonIsCurrentEvenIfTheInformerOfPodsLags() {
        waiting("3", "");
        world.server().hold(PODS);

        world.edit(NODES, "a", "{spec: {unschedulable: true}}");
        world.edit(NODES, "a", "{spec: null}");

        assertThat(world.pod("p").condition("PodScheduled").message()).contains("Insufficient cpu");
    }

    private void resourceClaim(String metadata) {
        world.put(
                Resource.RESOURCE_CLAIMS,
                "{metadata: {namespace: ns, %s}, status: {allocation: {devices: {}}}}"
                        .formatted(metadata));
        world.settle();
    }

    private String refusal() {
        world.settle();
        return world.pod("p").condition("PodScheduled").message();
    }

    @Test
    void aResourceClaimGetsItsDevices() {
        node("b");
        world.put(
                Resource.RESOURCE_CLAIMS,
                "{metadata: {namespace: ns, name: c}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}}");
        waiting("1", ", resourceClaims: [{name: gpu, resourceClaimName: c}]");
        assertThat(refusal())
                .contains(
                        "request r: device class gpu does not exist. preemption: 0/2 nodes are available: 2 Preemption is not helpful");

        world.put(Resource.DEVICE_CLASSES, "{metadata: {name: gpu}}");
        assertThat(refusal())
                .contains("2 cannot allocate all claims. preemption:")
                .doesNotContain("Jarnetes");
        world.put(Resource.RESOURCE_SLICES, "{metadata: {name: s}}");
        assertThat(refusal()).contains("replace it with upstream's");

        world.edit(
                Resource.RESOURCE_CLAIMS,
                "c",
                "{status: {allocation: {nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [c]}]}]}}}}");
        assertThat(refusal()).contains("2 resourceclaim not available on the node");
        node("c");
        assertThat(world.where("p")).isEqualTo("c");
        assertThat(world.get(Resource.RESOURCE_CLAIMS, "c").at("status", "reservedFor"))
                .extracting(consumer -> consumer.path("uid").asString())
                .containsExactly(world.pod("p").uid());
    }

    @Test
    void aResourceClaimIsCreated() {
        waiting("1", ", resourceClaims: [{name: gpu, resourceClaimName: c}]");
        assertThat(world.pod("p").conditions()).isEmpty();
        resourceClaim("name: c");
        assertThat(world.where("p")).isEqualTo("a");
    }

    @Test
    void podsThatShareAResourceClaimGetNoConflicts() {
        for (int i = 0; i < 20; i++) {
            world.pod("p" + i, "1m", ", resourceClaims: [{name: gpu, resourceClaimName: c}]");
        }
        world.settle();
        resourceClaim("name: c");
        assertThat(world.get(Resource.RESOURCE_CLAIMS, "c").at("status", "reservedFor"))
                .hasSize(20);
        assertThat(world.told("FailedScheduling")).isFalse();
    }

    @Test
    void aResourceClaimThatIsBeingDeletedDoesNotCount() {
        resourceClaim("name: c, finalizers: [a/b], deletionTimestamp: '2026-01-01T00:00:00Z'");
        waiting("1", ", resourceClaims: [{name: gpu, resourceClaimName: c}]");
    }

    @Test
    void thePodsStatusNamesItsOwnResourceClaim() {
        waiting("1", ", resourceClaims: [{name: gpu, resourceClaimTemplateName: t}]");
        resourceClaim("name: foreign");
        resourceClaim(
                "name: own, ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: '%s', controller: true}]"
                        .formatted(world.pod("p").uid()));
        String status = "{status: {resourceClaimStatuses: [{name: gpu, resourceClaimName: %s}]}}";
        world.edit(PODS, "p", status.formatted("foreign"));
        assertThat(world.where("p")).isEmpty();
        world.edit(PODS, "p", status.formatted("own"));
        assertThat(world.where("p")).isEqualTo("a");
    }

    @Test
    void nothingWaitsForResourceClaimsThatAreNotServed() {
        world.server()
                .refuse(ask ->
                        ask.resource().plural().equals("resourceclaims")
                                ? ApiException.of(404, Json.of("reason", "NotFound"))
                                : null);
        world.pod("p", "1", ", resourceClaims: [{name: gpu, resourceClaimName: c}]");
        world.settle();
        assertThat(world.where("p")).isEqualTo("a");
    }

    @Test
    void nothingWaitsForResourceClaimsThatAreNoLongerServed() {
        String claims = ", resourceClaims: [{name: gpu, resourceClaimName: c}]";
        waiting("100m", claims);
        AtomicBoolean refused = new AtomicBoolean();
        world.server()
                .refuse(ask -> {
                    if (!ask.resource().plural().equals("resourceclaims")) {
                        return null;
                    }
                    refused.set(true);
                    return ApiException.of(404, Json.of("reason", "NotFound"));
                });
        world.server().breakWatches();
        Eventually.until("a refused watch", refused::get);
        world.pod("later", "100m", claims);
        Eventually.until("a node", () -> world.where("later").equals("a"));
    }
}
