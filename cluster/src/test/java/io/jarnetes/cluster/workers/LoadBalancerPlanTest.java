package io.jarnetes.cluster.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class LoadBalancerPlanTest {

    private static final Node FIRST = worker(1, "True", "");
    private static final Node SECOND = worker(2, "True", "");

    private static KubeObject read(String yaml) {
        return assertDoesNotThrow(() -> ClusterObjects.parse(yaml));
    }

    private static Node worker(int number, String ready, String held) {
        return new Node(
                read(
                        """
                        metadata:
                          name: worker-%1$d
                          labels: {jarnetes.io/worker: "true"}
                          annotations: {jarnetes.io/load-balancer-addresses: "%3$s"}
                        status:
                          addresses: [{type: InternalIP, address: 192.0.2.%1$d}]
                          conditions: [{type: Ready, status: "%2$s"}]
                        """
                                .formatted(number, ready, held)));
    }

    /** A higher number makes a younger Service. */
    private static KubeObject service(int number, String spec, String address) {
        return read(
                """
                metadata: {name: s%1$d, namespace: shop, creationTimestamp: "2020-01-01T00:00:%1$02dZ"}
                spec: {type: LoadBalancer, %2$s}
                status: {loadBalancer: {ingress: [{ip: "%3$s"}]}}
                """
                        .formatted(number, spec, address));
    }

    private static List<String> addresses(KubeObject... services) {
        LoadBalancerPlan plan = new LoadBalancerPlan(List.of(services), List.of(FIRST), List.of());
        return List.of(services).stream().map(plan::address).toList();
    }

    @Test
    void addressesStayAndAreNeverShared() {
        assertThat(
                        addresses(
                                service(4, "", "192.0.2.200"),
                                service(1, "", ""),
                                service(2, "", "192.0.2.200"),
                                service(3, "", "198.51.100.200")))
                .containsExactly("192.0.2.203", "192.0.2.201", "192.0.2.200", "192.0.2.202");
    }

    @Test
    void aWishIsGrantedOnlyIfTheAddressIsFreeAndInThePool() {
        assertThat(
                        addresses(
                                service(1, "", ""),
                                service(2, "loadBalancerIP: 192.0.2.200", "192.0.2.220"),
                                service(3, "loadBalancerIP: 192.0.2.210", ""),
                                service(4, "", "192.0.2.210"),
                                service(5, "loadBalancerIP: 192.0.2.1", "")))
                .containsExactly("192.0.2.201", "192.0.2.200", "", "192.0.2.210", "");
    }

    @Test
    void aServiceWithoutAnAddressIsToldWhy() {
        List<KubeObject> many = IntStream.range(0, 50).mapToObj(i -> service(i, "", "")).toList();
        List<Node> nodes = List.of(FIRST, worker(249, "True", ""));
        LoadBalancerPlan full = new LoadBalancerPlan(many, nodes, List.of());
        assertThat(full.address(many.get(48))).isEqualTo("192.0.2.248");
        assertThat(full.address(many.getLast())).isEmpty();
        assertThat(full.failureReason(many.getLast()))
                .contains("192.0.2.200 to 192.0.2.249 are in use");

        ObjectNode foreign = FIRST.copy();
        foreign.withObjectProperty("metadata").remove("labels");
        LoadBalancerPlan none =
                new LoadBalancerPlan(many, List.of(new Node(KubeObject.of(foreign))), List.of());
        assertThat(none.address(many.getFirst())).isEmpty();
        assertThat(none.failureReason(many.getFirst())).contains("no worker");
    }

    @Test
    void aServiceWithAClassIsLeftToItsController() {
        assertThat(LoadBalancerPlan.isOurs(service(1, "", ""))).isTrue();
        assertThat(LoadBalancerPlan.isOurs(service(1, "loadBalancerClass: other", ""))).isFalse();
    }

    @Test
    void anAddressMovesOnlyWhenItsWorkerIsLost() {
        List<KubeObject> services = List.of(service(1, "", "192.0.2.200"));
        for (String ready : List.of("True", "Unknown")) {
            Node holder = worker(2, ready, "192.0.2.200");
            LoadBalancerPlan plan =
                    new LoadBalancerPlan(services, List.of(FIRST, holder), List.of());
            assertThat(plan.heldBy(ready.equals("True") ? holder : FIRST)).isEqualTo("192.0.2.200");
            assertThat(plan.heldBy(ready.equals("True") ? FIRST : holder)).isEmpty();
        }
    }

    @Test
    void aLocalServiceIsHeldWhereItHasAReadyPod() {
        EndpointSlice slice =
                new EndpointSlice(
                        read(
                                """
                                metadata: {namespace: shop, labels: {kubernetes.io/service-name: s1}}
                                endpoints:
                                  - {nodeName: worker-1, conditions: {ready: false}}
                                  - {nodeName: worker-2, conditions: {ready: true}}
                                """));
        String local = "externalTrafficPolicy: Local";
        List<KubeObject> services = List.of(service(1, local, ""), service(2, local, ""));
        LoadBalancerPlan plan =
                new LoadBalancerPlan(services, List.of(FIRST, SECOND), List.of(slice));
        assertThat(plan.heldBy(FIRST)).isEmpty();
        assertThat(plan.heldBy(SECOND)).isEqualTo("192.0.2.200");
    }
}
