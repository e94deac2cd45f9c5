package io.jarnetes.controllermanager.endpoints;

import static io.jarnetes.kubeclient.TestObjects.object;
import static io.jarnetes.kubeclient.TestObjects.pod;
import static io.jarnetes.kubeclient.TestObjects.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class EndpointsTest {

    private final KubeObject service =
            object(
                    """
                    {'kind': 'Service', 'metadata': {'namespace': 'ns', 'name': 'web', 'uid': 's',
                      'creationTimestamp': '2026-01-01T00:00:00Z'},
                     'spec': {'clusterIP': '10.0.0.7', 'ipFamilies': ['IPv4'],
                       'selector': {'app': 'web'},
                       'ports': [{'name': 'http', 'port': 80, 'targetPort': 'http',
                         'protocol': 'TCP'}]}}
                    """);

    private static KubeObject backend(String name, String ip, int port) {
        return with(
                pod(name),
                ("{'metadata': {'labels': {'app': 'web'}}, 'spec': {'containers': [{'name': 'c',"
                                + " 'ports': [{'name': 'http', 'containerPort': %d, 'protocol':"
                                + " 'TCP'}]}]}, 'status': {'podIP': '%s', 'podIPs': [{'ip':"
                                + " '%s'}]}}")
                        .formatted(port, ip, ip));
    }

    private final List<KubeObject> pods =
            List.of(
                    backend("b", "10.1.0.2", 8080),
                    backend("a", "10.1.0.1", 8080),
                    with(backend("c", "10.1.0.3", 8080), "{'status': {'conditions': []}}"),
                    with(backend("done", "10.1.0.4", 8080), "{'status': {'phase': 'Succeeded'}}"),
                    backend("other-port", "10.1.0.5", 9090),
                    pod("unrelated"));

    private SlicePlan.Changes slices(List<KubeObject> of, List<KubeObject> existing) {
        return new Slices(
                        new Service(service),
                        node -> "zone-1",
                        new Hints(new Service(service), List::of),
                        100)
                .reconcile(
                        Backends.of(new Service(service), Pod.all(of), true),
                        EndpointSlice.all(existing));
    }

    @Test
    void podsWithTheSamePortsShareASlice() {
        SlicePlan.Changes changes = slices(pods, List.of());
        assertThat(changes.create()).hasSize(2);
        ObjectNode first = changes.create().getFirst();
        assertThat(Trees.scalar(first.path("ports").path(0), "port")).isEqualTo("8080");
        assertThat(first.path("endpoints")).hasSize(3);
        assertThat(Trees.texts(first.path("endpoints").path(0), "addresses"))
                .containsExactly("10.1.0.1");
        assertThat(Trees.text(first.path("endpoints").path(0), "zone")).isEqualTo("zone-1");
        assertThat(Trees.flag(first.path("endpoints").path(2), "conditions", "ready")).isFalse();
        assertThat(Trees.text(first, "metadata", "generateName")).isEqualTo("web-");
        assertThat(Trees.text(first, "metadata", "labels", "kubernetes.io/service-name"))
                .isEqualTo("web");
    }

    @Test
    void onlyChangedSlicesAreWritten() {
        List<KubeObject> existing = new ArrayList<>();
        slices(pods, List.of()).create().forEach(tree -> existing.add(KubeObject.of(tree)));
        SlicePlan.Changes same = slices(pods, existing);
        assertThat(same.create()).isEmpty();
        assertThat(same.update()).isEmpty();
        assertThat(same.delete()).isEmpty();
        SlicePlan.Changes fewer = slices(pods.subList(0, 1), existing);
        assertThat(fewer.update()).hasSize(1);
        assertThat(fewer.delete()).hasSize(1);
    }

    @Test
    void withoutPodsThereIsAnEmptySlice() {
        SlicePlan.Changes changes = slices(List.of(), List.of());
        assertThat(changes.create()).hasSize(1);
        assertThat(changes.create().getFirst().path("endpoints")).isEmpty();
        assertThat(changes.create().getFirst().path("ports").isNull()).isTrue();
    }

    @Test
    void moreThanAHundredEndpointsNeedSeveralSlices() {
        List<KubeObject> many = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            many.add(backend("p" + i, "10.1." + i + ".1", 80));
        }
        assertThat(slices(many, List.of()).create())
                .extracting(slice -> slice.path("endpoints").size())
                .containsExactly(100, 50);
    }

    @Test
    void subsetsSeparateReadyAndUnreadyAddresses() {
        ArrayNode subsets =
                Subsets.of(
                                new Service(service),
                                Backends.of(new Service(service), Pod.all(pods), false))
                        .tree();
        assertThat(subsets).hasSize(2);
        assertThat(subsets.path(0).path("addresses")).hasSize(2);
        assertThat(subsets.path(0).path("notReadyAddresses")).hasSize(1);
        assertThat(Trees.scalar(subsets.path(1).path("ports").path(0), "port")).isEqualTo("9090");
    }

    /** A port that all pods have occurs once, whatever other ports they have. */
    @Test
    void portsOfTheSameAddressesShareASubset() {
        ObjectNode tree = service.copy();
        tree.withObjectProperty("spec")
                .withArrayProperty("ports")
                .add(Json.of("name", "adm", "port", 81, "targetPort", 9000, "protocol", "TCP"))
                .add(Json.of("name", "dns", "port", 53, "targetPort", 53, "protocol", "UDP"));
        KubeObject three = KubeObject.of(tree);
        ArrayNode subsets =
                Subsets.of(
                                new Service(three),
                                Backends.of(new Service(three), Pod.all(pods), false))
                        .tree();
        List<String> said = new ArrayList<>();
        for (JsonNode subset : subsets) {
            List<String> names = new ArrayList<>();
            subset.path("ports").forEach(port -> names.add(Trees.text(port, "name")));
            said.add(
                    subset.path("addresses").size()
                            + "+"
                            + subset.path("notReadyAddresses").size()
                            + " "
                            + names.stream().sorted().toList());
        }
        assertThat(said).containsExactlyInAnyOrder("3+1 [adm, dns]", "2+1 [http]", "1+0 [http]");
    }

    private Subsets subsets(KubeObject of, List<KubeObject> behind) {
        return Subsets.of(new Service(of), Backends.of(new Service(of), Pod.all(behind), false));
    }

    @Test
    void subsetsHaveAddressesOfThePrimaryFamily() {
        KubeObject six = with(service, "{'spec': {'ipFamilies': ['IPv6', 'IPv4']}}");
        KubeObject both =
                with(
                        pods.getFirst(),
                        "{'status': {'podIPs': [{'ip': '10.1.0.2'}, {'ip': 'fd00::2'}]}}");

        assertThat(subsets(six, List.of(both, pods.get(1))).tree().findValuesAsString("ip"))
                .containsExactly("fd00::2");
    }

    @Test
    void withoutFamiliesTheClusterIpDecidesOrElseThePod() {
        List<KubeObject> mixed = List.of(backend("a", "10.1.0.1", 80), backend("b", "fd00::2", 80));
        Map.of(
                        "10.0.0.7", List.of("10.1.0.1"),
                        "fd00:1::7", List.of("fd00::2"),
                        "None", List.of("10.1.0.1", "fd00::2"))
                .forEach((ip, wanted) -> {
                    String old = "{'spec': {'clusterIP': '%s', 'ipFamilies': null}}".formatted(ip);
                    assertThat(subsets(with(service, old), mixed).tree().findValuesAsString("ip"))
                            .isEqualTo(wanted);
                });
    }

    @Test
    void beyondAThousandAddressesTheUnreadyOnesAreLeftOut() {
        List<KubeObject> many = new ArrayList<>();
        for (int i = 0; i < 1010; i++) {
            KubeObject pod = backend("p" + i, "10.1.%s.%s".formatted(i / 200, i % 200), 80);
            many.add(i < 20 ? with(pod, "{'status': {'conditions': []}}") : pod);
        }
        Subsets subsets = subsets(service, many);

        assertThat(subsets.truncated()).isTrue();
        assertThat(subsets.tree().path(0).path("addresses")).hasSize(990);
        assertThat(subsets.tree().path(0).path("notReadyAddresses")).hasSize(10);
        assertThat(subsets(service, many.subList(0, 1000)).truncated()).isFalse();
    }

    @Test
    void amongInitContainersOnlySidecarsServeNamedPorts() {
        String init =
                "{'spec': {'containers': [], 'initContainers': [{'name': 'i', %s 'ports': [{'name':"
                        + " 'http', 'containerPort': 81, 'protocol': 'TCP'}]}]}}";
        KubeObject plain = with(pods.getFirst(), init.formatted(""));
        KubeObject sidecar = with(pods.get(1), init.formatted("'restartPolicy': 'Always',"));

        assertThat(subsets(service, List.of(plain, sidecar)).tree().findValuesAsString("ip"))
                .containsExactly("10.1.0.1");
    }
}
