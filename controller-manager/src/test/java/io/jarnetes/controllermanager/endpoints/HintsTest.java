package io.jarnetes.controllermanager.endpoints;

import static io.jarnetes.kubeclient.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class HintsTest {

    private static final Service AUTO =
            new Service(
                    object(
                            "{'metadata': {'annotations': {'service.kubernetes.io/topology-mode': 'Auto'}}}"));

    private static Node node(char zone) {
        return new Node(
                object(
                        """
                        {'metadata': {'labels': {'topology.kubernetes.io/zone': '%s'}},
                         'status': {'allocatable': {'cpu': '2'},
                                    'conditions': [{'type': 'Ready', 'status': 'True'}]}}
                        """
                                .formatted(zone)));
    }

    /** Each letter is the zone of a node, of an endpoint, or in an endpoint's hint. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ab   | ab     | ab     | Topology Aware Hints has been enabled
                    ab   | aaaa   | bbaa   | Topology Aware Hints has been enabled
                    abc  | aaaabc | bcaabc | Topology Aware Hints has been enabled
                    aaab | aabb   | aaab   | Topology Aware Hints has been enabled
                    aa   | aa     | ''     | Insufficient Node information
                    abc  | ab     | ''     | Insufficient number of endpoints (2 endpoints, 3 zones)
                    ab   | aab    | ''     | Unable to allocate minimum required endpoints
                    """)
    void zonesGetEndpointsInProportionToTheirProcessors(
            String nodes, String zones, String hinted, String notice) {
        List<ObjectNode> endpoints =
                zones.chars()
                        .mapToObj(zone ->
                                Json.of(
                                        "zone",
                                        Character.toString(zone),
                                        "conditions",
                                        Json.of("ready", true)))
                        .toList();
        Hints hints =
                new Hints(AUTO, () -> nodes.chars().mapToObj(zone -> node((char) zone)).toList());
        hints.add("IPv4", endpoints, List.of());

        assertThat(String.join("", Json.tree(endpoints).findValuesAsString("name")))
                .isEqualTo(hinted);
        assertThat(hints.notices())
                .singleElement()
                .satisfies(only -> assertThat(only.message()).startsWith(notice));
    }
}
