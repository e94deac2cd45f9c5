package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class NodeSelectorTest {

    private static final Map<String, String> LABELS = Map.of("zone", "a", "cpus", "8");

    private static ObjectNode tree(String json) {
        return Json.parse(json.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                // A term without requirements selects no node, whichever way it is written.
                "{}                                                                       | false",
                "{'matchExpressions': []}                                                 | false",
                "{'matchExpressions': [], 'matchFields': []}                              | false",
                "{'matchExpressions': [{'key': 'zone', 'operator': 'In', 'values': ['a']}]} | true",
                "{'matchExpressions': [{'key': 'zone', 'operator': 'NotIn', 'values': ['a']}]} |"
                        + " false",
                "{'matchExpressions': [{'key': 'cpus', 'operator': 'Gt', 'values': ['4']}]} | true",
                "{'matchExpressions': [{'key': 'cpus', 'operator': 'Lt', 'values': ['8']}]} |"
                        + " false",
                "{'matchFields': [{'key': 'metadata.name', 'operator': 'In', 'values': ['n1']}]} |"
                        + " true",
                "{'matchFields': [{'key': 'metadata.name', 'operator': 'NotIn', 'values': ['n2']}]}"
                        + " | true",
                "{'matchFields': [{'key': 'metadata.name', 'operator': 'In', 'values': ['n2']}]} |"
                        + " false",
                // Upstream can't read these, and a term that it can't read selects no node.
                "{'matchExpressions': [{'key': 'x', 'operator': 'NotIn', 'values': []}]} | false",
                "{'matchExpressions': [{'key': 'x', 'operator': 'Without'}]} | false",
                "{'matchFields': [{'key': 'metadata.name', 'operator': 'In', 'values': ['n1',"
                        + " 'n2']}]} | false",
            })
    void oneMatchingTermIsEnough(String term, boolean matches) {
        ObjectNode selector = tree("{'nodeSelectorTerms': [" + term + "]}");
        assertThat(NodeSelector.of(selector).matches("n1", LABELS)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{} | true",
                "{'nodeSelector': {'zone': 'a'}} | true",
                "{'nodeSelector': {'zone': 'b'}} | false",
                "{'affinity': {'nodeAffinity': {}}} | true",
                "{'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution':"
                        + " null}}} | true",
                "{'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution':"
                        + " {'nodeSelectorTerms': []}}}} | false",
                "{'nodeSelector': {'zone': 'a'}, 'affinity': {'nodeAffinity':"
                        + " {'requiredDuringSchedulingIgnoredDuringExecution':"
                        + " {'nodeSelectorTerms': [{'matchExpressions': [{'key': 'cpus',"
                        + " 'operator': 'DoesNotExist'}]}]}}}} | false"
            })
    void nodeSelectorAndAffinityMustBothMatch(String spec, boolean matches) {
        assertThat(RequiredNodeAffinity.of(tree(spec)).matches("n1", LABELS)).isEqualTo(matches);
    }
}
