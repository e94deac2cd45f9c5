package io.jarnetes.controllermanager.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EndpointControllersTest {

    @AutoClose private final World world = new World();

    private void pod(String name, String ip, String ready) {
        world.put(
                Resource.PODS,
                ("{metadata: {namespace: ns, name: %s, labels: {app: web}}, spec: {nodeName: n},"
                                + " status: {phase: Running, podIP: %s, podIPs: [{ip: %s}], conditions:"
                                + " [{type: Ready, status: '%s', lastTransitionTime:"
                                + " '2026-01-01T00:00:05Z'}]}}")
                        .formatted(name, ip, ip, ready));
    }

    private void begin() {
        world.put(
                Resource.NODES, "{metadata: {name: n, labels: {topology.kubernetes.io/zone: z}}}");
        world.put(
                Resource.SERVICES,
                "{metadata: {namespace: ns, name: web, labels: {team: a}}, spec: {clusterIP:"
                        + " 10.0.0.1, ipFamilies: [IPv4], selector: {app: web}, ports: [{port: 80,"
                        + " protocol: TCP, targetPort: 8080}]}}");
        pod("a", "10.1.0.1", "True");
        pod("b", "10.1.0.2", "False");
        world.start(EndpointSliceController::start, EndpointsController::start);
    }

    private List<String> ready() {
        return world.store().list(Resource.ENDPOINT_SLICES, "ns").stream()
                .flatMap(slice -> StreamSupport.stream(slice.at("endpoints").spliterator(), false))
                .filter(endpoint -> Trees.flag(endpoint, "conditions", "ready"))
                .map(endpoint -> Trees.texts(endpoint, "addresses").getFirst())
                .sorted()
                .toList();
    }

    @Test
    void slicesAndEndpointsFollowThePods() {
        begin();
        world.until("one endpoint", () -> ready().equals(List.of("10.1.0.1")));
        KubeObject slice = world.store().list(Resource.ENDPOINT_SLICES, "ns").getFirst();
        assertThat(slice.controlledBy(world.get(Resource.SERVICES, "web").uid())).isTrue();
        assertThat(Trees.text(slice.at("endpoints").path(0), "zone")).isEqualTo("z");
        assertThat(slice.annotation("endpoints.kubernetes.io/last-change-trigger-time"))
                .isEqualTo("2026-01-01T00:00:05Z");
        world.until("the Endpoints object", () -> !world.gone(Resource.ENDPOINTS, "web"));
        assertThat(world.get(Resource.ENDPOINTS, "web").at("subsets").toString())
                .isEqualTo(
                        "[{\"addresses\":[{\"ip\":\"10.1.0.1\",\"nodeName\":\"n\",\"targetRef\":"
                                + "{\"kind\":\"Pod\",\"namespace\":\"ns\",\"name\":\"a\",\"uid\":\""
                                + world.get(Resource.PODS, "a").uid()
                                + "\"}}],\"notReadyAddresses\":[{\"ip\":\"10.1.0.2\",\"nodeName\":"
                                + "\"n\",\"targetRef\":{\"kind\":\"Pod\",\"namespace\":\"ns\","
                                + "\"name\":\"b\",\"uid\":\""
                                + world.get(Resource.PODS, "b").uid()
                                + "\"}}],\"ports\":[{\"port\":8080,\"protocol\":\"TCP\"}]}]");
        pod("b", "10.1.0.2", "True");
        world.until("both endpoints", () -> ready().equals(List.of("10.1.0.1", "10.1.0.2")));
        world.edit(Resource.PODS, "a", "{metadata: {labels: {app: other}}}");
        world.until("one left", () -> ready().equals(List.of("10.1.0.2")));
        world.store().delete(Resource.PODS, "ns", "b", Json.of("gracePeriodSeconds", 0));
        world.until("no endpoints in slices", () -> ready().isEmpty());
        world.until(
                "an empty Endpoints object",
                () -> world.get(Resource.ENDPOINTS, "web").at("subsets").isEmpty());
    }

    @Test
    void changesByOthersAreCorrected() {
        begin();
        world.until("one endpoint", () -> ready().equals(List.of("10.1.0.1")));
        String name = world.store().list(Resource.ENDPOINT_SLICES, "ns").getFirst().name();
        world.settle();
        world.delete(Resource.ENDPOINT_SLICES, name);
        world.until("the recreated slice", () -> ready().equals(List.of("10.1.0.1")));
        String other = world.store().list(Resource.ENDPOINT_SLICES, "ns").getFirst().name();
        assertThat(other).isNotEqualTo(name);
        world.edit(Resource.ENDPOINT_SLICES, other, "{endpoints: []}");
        world.until("the corrected slice", () -> ready().equals(List.of("10.1.0.1")));
    }

    /**
     * Whoever deletes a node wants no more traffic to its pods, although they are deleted a little
     * later.
     */
    @Test
    void podsOfADeletedNodeAreLeftOut() {
        begin();
        world.until("one endpoint", () -> ready().equals(List.of("10.1.0.1")));
        world.delete(Resource.NODES, "n");
        world.settle();
        pod("b", "10.1.0.2", "True");
        world.until("no endpoints in slices", () -> ready().isEmpty());
        world.edit(Resource.SERVICES, "web", "{spec: {publishNotReadyAddresses: true}}");
        world.until("both endpoints", () -> ready().equals(List.of("10.1.0.1", "10.1.0.2")));
    }

    @Test
    void neverCreatesASliceTwiceEvenWithLateWatches() {
        world.server().hold(Resource.ENDPOINT_SLICES);
        begin();
        world.until("one endpoint", () -> ready().equals(List.of("10.1.0.1")));
        pod("b", "10.1.0.2", "True");
        world.settle();
        pod("c", "10.1.0.3", "True");
        world.settle();
        world.server().release(Resource.ENDPOINT_SLICES);
        world.until(
                "three endpoints",
                () -> ready().equals(List.of("10.1.0.1", "10.1.0.2", "10.1.0.3")));
        assertThat(world.store().list(Resource.ENDPOINT_SLICES, "ns")).hasSize(1);
    }

    @Test
    void endpointsOfADeletedServiceAreDeleted() {
        begin();
        world.until("the Endpoints object", () -> !world.gone(Resource.ENDPOINTS, "web"));
        world.put(
                Resource.SERVICES,
                "{metadata: {namespace: ns, name: own}, spec: {clusterIP: 10.0.0.2, ports:"
                        + " [{port: 80}]}}");
        world.settle();
        world.put(Resource.ENDPOINTS, "{metadata: {namespace: ns, name: own}, subsets: []}");
        world.put(
                Resource.ENDPOINTS,
                "{metadata: {namespace: ns, name: lock, annotations:"
                        + " {control-plane.alpha.kubernetes.io/leader: x}}}");
        world.settle();
        world.delete(Resource.SERVICES, "web");
        world.until(
                "the Endpoints of web to be deleted", () -> world.gone(Resource.ENDPOINTS, "web"));
        assertThat(world.gone(Resource.ENDPOINTS, "own")).isFalse();
        world.delete(Resource.SERVICES, "own");
        world.until(
                "the Endpoints of own to be deleted", () -> world.gone(Resource.ENDPOINTS, "own"));
        assertThat(world.gone(Resource.ENDPOINTS, "lock")).isFalse();
    }

    @Test
    void endpointsWithoutAServiceStayUnlessTheyAreOurLeftovers() {
        world.put(Resource.ENDPOINTS, "{metadata: {namespace: ns, name: early}}");
        world.put(
                Resource.ENDPOINTS,
                "{metadata: {namespace: ns, name: left, labels:"
                        + " {endpoints.kubernetes.io/managed-by: endpoint-controller}}}");
        begin();
        world.until("the leftover to go", () -> world.gone(Resource.ENDPOINTS, "left"));
        world.until("the Endpoints of web", () -> !world.gone(Resource.ENDPOINTS, "web"));
        world.put(Resource.ENDPOINTS, "{metadata: {namespace: ns, name: lone}}");
        world.settle();
        world.delete(Resource.SERVICES, "web");
        world.until("those of web to go", () -> world.gone(Resource.ENDPOINTS, "web"));
        assertThat(world.names(Resource.ENDPOINTS)).containsExactlyInAnyOrder("early", "lone");
    }

    private KubeObject slice() {
        List<KubeObject> slices = world.store().list(Resource.ENDPOINT_SLICES, "ns");
        assertThat(slices).hasSize(1);
        return slices.getFirst();
    }

    @Test
    void aSliceThatLosesItsLabelIsReplaced() {
        begin();
        world.edit(
                Resource.ENDPOINT_SLICES,
                slice().name(),
                "{metadata: {labels: {endpointslice.kubernetes.io/managed-by: me}}}");
        world.settle();

        assertThat(world.store().list(Resource.ENDPOINT_SLICES, "ns"))
                .extracting(slice -> slice.label(SlicePlan.MANAGED_BY))
                .containsExactlyInAnyOrder("me", Slices.MANAGER);
    }

    @Test
    void aSliceOfAnEarlierServiceIsReplaced() {
        begin();
        String old = slice().name();
        world.edit(Resource.ENDPOINT_SLICES, old, "{metadata: {ownerReferences: null}}");
        world.settle();

        assertThat(slice().name()).isNotEqualTo(old);
        assertThat(slice().controlledBy(world.get(Resource.SERVICES, "web").uid())).isTrue();
    }

    /** A load balancer's finalizer can keep a Service for long, and it gets traffic until then. */
    @Test
    void aTerminatingServiceStillFollowsItsPods() {
        begin();
        world.edit(Resource.SERVICES, "web", "{metadata: {finalizers: [example.com/wait]}}");
        world.delete(Resource.SERVICES, "web");
        pod("b", "10.1.0.2", "True");
        world.settle();

        assertThat(ready()).containsExactly("10.1.0.1", "10.1.0.2");
        assertThat(world.get(Resource.ENDPOINTS, "web").at("subsets").path(0).path("addresses"))
                .hasSize(2);
    }

    @Test
    void hintsFollowTheServiceAndTheZoneOfTheNode() {
        begin();
        world.edit(Resource.SERVICES, "web", "{spec: {trafficDistribution: PreferSameNode}}");
        world.edit(Resource.NODES, "n", "{metadata: {labels: {topology.kubernetes.io/zone: y}}}");
        world.settle();
        assertThat(slice().at("endpoints").findValues("hints"))
                .map(Object::toString)
                .containsExactly(
                        "{\"forZones\":[{\"name\":\"y\"}],\"forNodes\":[{\"name\":\"n\"}]}");

        world.edit(Resource.SERVICES, "web", "{spec: {trafficDistribution: PreferClose}}");
        world.settle();
        world.edit(Resource.NODES, "n", "{metadata: {labels: {topology.kubernetes.io/zone: x}}}");
        world.settle();
        assertThat(slice().at("endpoints").findValues("hints"))
                .map(Object::toString)
                .containsExactly("{\"forZones\":[{\"name\":\"x\"}]}");

        world.edit(
                Resource.SERVICES,
                "web",
                "{metadata: {annotations: {service.kubernetes.io/topology-mode: Auto}}}");
        world.settle();
        assertThat(slice().at("endpoints").findValues("hints")).isEmpty();
        assertThat(world.events())
                .contains(
                        "TopologyAwareHintsDisabled: Insufficient Node information: allocatable"
                                + " CPU or zone not specified on one or more nodes, addressType: IPv4");
    }

    @Test
    void aRefusedWriteOfEndpointsIsAnEvent() {
        world.server()
                .refuse(ask ->
                        ask.resource().equals(Resource.ENDPOINTS) && ask.method().equals("POST")
                                ? ApiException.of(403, Json.of("message", "no"))
                                : null);
        begin();

        assertThat(world.events())
                .contains(
                        "FailedToCreateEndpoint: Failed to create endpoint for service ns/web: no");
    }

    @Test
    void anOrphanedSliceStays() {
        begin();
        String name = slice().name();
        world.edit(Resource.SERVICES, "web", "{metadata: {finalizers: [orphan]}}");
        world.delete(Resource.SERVICES, "web", "Orphan");
        world.settle();
        world.edit(Resource.ENDPOINT_SLICES, name, "{metadata: {ownerReferences: null}}");
        world.settle();

        assertThat(slice().name()).isEqualTo(name);
    }
}
